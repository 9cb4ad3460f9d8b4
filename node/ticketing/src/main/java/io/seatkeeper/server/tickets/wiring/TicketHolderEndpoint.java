package io.seatkeeper.server.tickets.wiring;

import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.ORDER;

import io.seatkeeper.core.command.KeyRole;
import io.seatkeeper.core.order.IssuedFacts;
import io.seatkeeper.core.order.IssuedTicket;
import io.seatkeeper.core.order.IssuedTicket.State;
import io.seatkeeper.core.order.TicketChange;
import io.seatkeeper.core.order.TicketPlace;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.server.orders.OrderAccess;
import io.seatkeeper.server.orders.OrderMapper;
import io.seatkeeper.server.orders.OrderService;
import io.seatkeeper.server.orders.OrderService.LoadedOrder;
import io.seatkeeper.server.orders.conversion.IssuedFactsLookup;
import io.seatkeeper.server.orders.conversion.OrderConverter;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.state.events.EventArchive;
import io.seatkeeper.server.tickets.HeldTicket;
import io.seatkeeper.server.tickets.TicketAccess;
import io.seatkeeper.server.tickets.TicketBodies.ResaleStatus;
import io.seatkeeper.server.tickets.TicketBodies.TicketHolder;
import io.seatkeeper.server.tickets.TicketBodies.TicketHolderList;
import io.seatkeeper.server.tickets.TicketBodies.TicketResale;
import io.seatkeeper.server.tickets.TicketBodies.TicketScan;
import io.seatkeeper.server.tickets.TicketCode;
import io.seatkeeper.server.tickets.TicketEventDetails;
import io.seatkeeper.server.tickets.TicketHolders;
import io.seatkeeper.server.tickets.checkin.PhoneScans;
import io.seatkeeper.server.tickets.checkin.Scan;
import io.seatkeeper.server.tickets.checkin.ScanStore;
import io.seatkeeper.server.tickets.refunds.ReturnRanking;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists an order's tickets with their states and holders, for staff. */
record TicketHolderEndpoint(
    OrderService orders,
    EventArchive events,
    IssuedFactsLookup issued,
    TicketHolders holders,
    TicketAccess access,
    ScanStore scans,
    ReturnRanking ranking) {

  Route route() {
    return Route.read("/v1/events/{event}/orders/{order}/holders", ORDER, SECRET)
        .allowing(KeyRole.BOX_OFFICE)
        .returning(200, TicketHolderList.class)
        .handle(this::list);
  }

  private ApiResponse list(Exchange exchange) {
    String reference = OrderAccess.pathReference(exchange);
    LoadedOrder order = orders.find(orders.findEvent(exchange, reference), reference);
    return ApiResponse.json(200, new ListBuilder(order).build());
  }

  private final class ListBuilder {
    private final Shard home;
    private final OrderView order;
    private final IssuedFacts facts;
    private final Function<IssuedTicket, List<TicketPlace>> scannedPlaces;
    private final Map<Integer, Optional<TicketEventDetails>> details = new HashMap<>();
    private final Map<String, Map<PhoneScans.Ticket, List<TicketScan>>> scansByEvent =
        new HashMap<>();
    private final long orderNumber;

    ListBuilder(LoadedOrder loadedOrder) {
      home = loadedOrder.event().shard();
      order = loadedOrder.order();
      facts = issued.factsOf(home, order);
      scannedPlaces = facts.scannedPlaces();
      orderNumber = TicketCode.orderNumber(order.reference());
    }

    TicketHolderList build() {
      Map<Integer, HeldTicket> held = new HashMap<>();
      if (!facts.isNothing()) {
        holders.ticketsOf(home, order).forEach(ticket -> held.put(ticket.number(), ticket));
      }
      Map<State, List<TicketHolder>> byState = new EnumMap<>(State.class);
      facts
          .allTickets()
          .forEach(ticket ->
              toBody(ticket, ticket.state() == State.RESOLD ? null : held.get(ticket.number()))
                  .ifPresent(byState.computeIfAbsent(ticket.state(), _ -> new ArrayList<>())::add));
      return new TicketHolderList(
          Stream.of(State.VALID, State.RESOLD)
              .flatMap(state -> byState.getOrDefault(state, List.of()).stream())
              .toList(),
          byState.getOrDefault(State.CANCELLED, List.of()),
          returnOrder());
    }

    /** Null while a correction cannot name the order's tickets. */
    private @Nullable List<String> returnOrder() {
      return order.hasTickets() && !order.awaitsConversion() && OrderConverter.storesFacts(home)
          ? ranking.rank(home, order, facts).stream().map(this::numberOf).toList()
          : null;
    }

    private String numberOf(IssuedTicket ticket) {
      return order.reference() + (ticket.number() == 0 ? "" : "-" + ticket.number());
    }

    /**
     * Empty if the ticket's event was purged.
     *
     * @param heldTicket null if the ticket has left the order
     */
    private Optional<TicketHolder> toBody(IssuedTicket ticket, @Nullable HeldTicket heldTicket) {
      TicketPlace place = ticket.place();
      ResaleStatus state =
          switch (ticket.state()) {
            case VALID -> Objects.requireNonNull(heldTicket).state();
            case CANCELLED -> ResaleStatus.NONE;
            case RESOLD -> ResaleStatus.RESOLD;
          };
      TicketEventDetails event =
          details.computeIfAbsent(place.event(), this::findEvent).orElse(null);
      if (event == null) {
        return Optional.empty();
      }
      TicketResale resale =
          heldTicket != null && order.hasTickets()
              ? access.resaleStatus(order, event.key(), heldTicket, TicketAccess.Holder.STAFF)
              : null;
      TicketChange transfer = TicketAccess.transferOf(order, place);
      return Optional.of(
          new TicketHolder(
              place.name(),
              numberOf(ticket),
              event.key(),
              event.labelsOf(place.object()).label(),
              resale == null ? new TicketResale(state, false, false, null) : resale,
              heldTicket == null ? "" : heldTicket.recipientName(),
              heldTicket == null ? "" : heldTicket.recipientMail(),
              heldTicket == null || heldTicket.invitations().isEmpty()
                  ? ""
                  : heldTicket.invitations().getFirst().recipient().mail(),
              place.ticketType(),
              transfer == null ? null : OrderMapper.formatTime(transfer.wallMillis()),
              scansOf(event.key(), ticket),
              ticket.line().price(),
              ticket.line().fee()));
    }

    private Optional<TicketEventDetails> findEvent(int event) {
      return Optional.ofNullable(events.readUnpurged(home, event, TicketEventDetails::of));
    }

    private List<TicketScan> scansOf(String event, IssuedTicket issuedTicket) {
      Map<PhoneScans.Ticket, List<TicketScan>> byTicket =
          scansByEvent.computeIfAbsent(event, this::readScans);
      return scannedPlaces.apply(issuedTicket).stream()
          .map(scan -> new PhoneScans.Ticket(scan.object(), scan.ordinal(), orderNumber))
          .distinct()
          .flatMap(ticket -> byTicket.getOrDefault(ticket, List.of()).stream())
          .sorted(Comparator.comparing(TicketScan::at))
          .toList();
    }

    private Map<PhoneScans.Ticket, List<TicketScan>> readScans(String event) {
      Map<PhoneScans.Ticket, List<TicketScan>> byTicket = new HashMap<>();
      for (PhoneScans phone : scans.scansOf(order.workspace(), event)) {
        List<Scan> orderScans =
            phone.scans().stream().filter(scan -> scan.order() == orderNumber).toList();
        for (Scan scan :
            new PhoneScans(phone.phone(), phone.entrance(), orderScans).effectiveScans()) {
          byTicket
              .computeIfAbsent(PhoneScans.Ticket.of(scan), _ -> new ArrayList<>())
              .add(
                  new TicketScan(
                      Instant.ofEpochSecond(scan.seconds()).toString(),
                      phone.entrance(),
                      scan.step() == Scan.Step.IN));
        }
      }
      return byTicket;
    }
  }
}
