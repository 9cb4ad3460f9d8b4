package io.seatkeeper.server.tickets.wiring;

import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.ORDER;

import io.seatkeeper.core.command.KeyRole;
import io.seatkeeper.core.command.OrderCommand.TicketAction;
import io.seatkeeper.core.order.TicketChange;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.server.orders.OrderAccess;
import io.seatkeeper.server.orders.OrderMapper;
import io.seatkeeper.server.orders.OrderService;
import io.seatkeeper.server.orders.OrderService.LoadedOrder;
import io.seatkeeper.server.orders.TicketPlace;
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
import io.seatkeeper.server.tickets.TicketEligibility;
import io.seatkeeper.server.tickets.TicketEventDetails;
import io.seatkeeper.server.tickets.TicketHolders;
import io.seatkeeper.server.tickets.TicketPlaceLookup;
import io.seatkeeper.server.tickets.TicketPlaces;
import io.seatkeeper.server.tickets.checkin.PhoneScans;
import io.seatkeeper.server.tickets.checkin.Scan;
import io.seatkeeper.server.tickets.checkin.ScanStore;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Lists an order's tickets with their states and holders, for staff. */
record TicketHolderEndpoint(
    OrderService orders,
    EventArchive events,
    TicketPlaceLookup places,
    TicketHolders holders,
    TicketAccess access,
    ScanStore scans) {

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
    private final TicketPlaces all;
    private final Map<Integer, Optional<TicketEventDetails>> details = new HashMap<>();
    private final Map<String, Map<PhoneScans.Ticket, List<TicketScan>>> scansByEvent =
        new HashMap<>();
    private final long orderNumber;

    ListBuilder(LoadedOrder loadedOrder) {
      home = loadedOrder.event().shard();
      order = loadedOrder.order();
      all = places.placesOf(home, order);
      orderNumber = TicketCode.orderNumber(order.reference());
    }

    TicketHolderList build() {
      boolean valid = TicketEligibility.hasTickets(order);
      List<TicketHolder> items = new ArrayList<>();
      List<TicketHolder> cancelledHolders = new ArrayList<>();
      if (valid
          || order.wasCaptured()
          || (order.isFree() && order.state() == OrderState.CANCELLED)) {
        all.returned()
            .forEach((number, place) ->
                toBody(place, number, ResaleStatus.NONE, null).ifPresent(cancelledHolders::add));
        List<TicketHolder> current = valid ? items : cancelledHolders;
        for (HeldTicket ticket : holders.ticketsOf(home, order)) {
          toBody(
                  ticket.place(),
                  ticket.number(),
                  valid ? ticket.state() : ResaleStatus.NONE,
                  ticket)
              .ifPresent(current::add);
        }
      }
      for (TicketChange resale : order.annotations().tickets().changesOf(TicketAction.RESELL)) {
        TicketPlace place =
            new TicketPlace(resale.event(), resale.object(), resale.ordinal(), resale.ticketType());
        // The ticket that ended an order is still in its lines.
        int at = all.places().indexOf(place);
        int number =
            all.resold().getOrDefault(resale.corrections(), at < 0 ? 0 : all.numbers().get(at));
        toBody(place, number, ResaleStatus.RESOLD, null).ifPresent(items::add);
      }
      Set<String> numbers = items.stream().map(TicketHolder::number).collect(Collectors.toSet());
      cancelledHolders.removeIf(ticket -> numbers.contains(ticket.number()));
      return new TicketHolderList(items, cancelledHolders);
    }

    /**
     * Empty if the ticket's event was purged.
     *
     * @param heldTicket null if the ticket has left the order
     */
    private Optional<TicketHolder> toBody(
        TicketPlace place, int number, ResaleStatus state, @Nullable HeldTicket heldTicket) {
      TicketEventDetails event =
          details.computeIfAbsent(place.event(), this::findEvent).orElse(null);
      if (event == null) {
        return Optional.empty();
      }
      TicketResale resale =
          heldTicket != null && TicketEligibility.hasTickets(order)
              ? access.resaleStatus(order, event.key(), heldTicket, TicketAccess.Holder.STAFF)
              : null;
      TicketChange transfer = TicketAccess.transferOf(order, place);
      return Optional.of(
          new TicketHolder(
              place.name(),
              order.reference() + (number == 0 ? "" : "-" + number),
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
              scansOf(event.key(), place)));
    }

    private Optional<TicketEventDetails> findEvent(int event) {
      return Optional.ofNullable(events.readUnpurged(home, event, TicketEventDetails::of));
    }

    private List<TicketScan> scansOf(String event, TicketPlace place) {
      Map<PhoneScans.Ticket, List<TicketScan>> byTicket =
          scansByEvent.computeIfAbsent(event, this::readScans);
      return all.withPredecessors(place)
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
