package io.seatkeeper.server.tickets.checkin;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.core.command.OrderCommand.TicketAction;
import io.seatkeeper.core.command.Prices.TicketType;
import io.seatkeeper.core.order.IssuedFacts;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.order.TicketChange;
import io.seatkeeper.core.order.TicketHistory;
import io.seatkeeper.core.order.TicketPlace;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.server.auth.WorkspaceKeys;
import io.seatkeeper.server.tickets.DirectBookings;
import io.seatkeeper.server.tickets.HeldTicket;
import io.seatkeeper.server.tickets.TicketCode;
import io.seatkeeper.server.tickets.checkin.CheckInBodies.FormerTicket;
import io.seatkeeper.server.tickets.checkin.CheckInBodies.ImportedBarcode;
import io.seatkeeper.server.tickets.checkin.CheckInBodies.PlacePart;
import io.seatkeeper.server.tickets.checkin.CheckInBodies.ReissuedOrder;
import io.seatkeeper.server.tickets.checkin.CheckInBodies.ResoldTicket;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A point-in-time list of an event's valid tickets, partitioned by order. A scanner that sends the
 * versions of its parts receives only those that have changed.
 *
 * @param seconds the moment, in Unix time
 * @param people how many may come in
 * @param namesUntil until when phones may keep the buyers' names; null when there are none
 * @param moved tickets of the event whose owners have others there now
 */
record CheckInList(
    long seconds,
    int people,
    List<String> ticketTypes,
    List<PlacePart> parts,
    @Nullable Instant namesUntil,
    Map<PhoneScans.Ticket, PhoneScans.Ticket> moved) {
  /** An order's part is its number modulo this. */
  static final int PARTS = 64;

  private static final int VERSION_BYTES = 6;

  private static final int COUNTED = -1;

  /**
   * Tickets of one order for one object, of one type.
   *
   * @param ordinal the first ticket's, the others follow it; {@link #COUNTED} where all tickets of
   *     the order in the object are counted
   * @param holder 0 for the buyer; an order's recipients are counted from 1
   * @param name the recipient's
   */
  private record TicketRun(
      String reference,
      int object,
      int ordinal,
      int quantity,
      int ticketType,
      int holder,
      String name) {
    static TicketRun withImplicitOrdinals(
        String reference, int object, int people, int ticketType) {
      return new TicketRun(reference, object, COUNTED, people, ticketType, 0, "");
    }
  }

  /**
   * The data that is read under the shard's lock; the list is built outside it.
   *
   * @param changed orders with corrections or transfers, whose holders are resolved outside the
   *     lock
   */
  record Snapshot(
      int event,
      long wallMillis,
      List<String> ticketTypes,
      Map<String, Integer> types,
      List<TicketRun> places,
      List<OrderView> changed,
      List<ResoldTicket> resold,
      List<ReissuedOrder> reissued) {
    /**
     * Null when the event is not there.
     *
     * @param cancelled whether the event is cancelled, which voids its bookings without an order
     */
    static @Nullable Snapshot of(ShardView view, int number, boolean cancelled) {
      EventView event = view.event(number);
      if (event == null) {
        return null;
      }
      List<TicketRun> places = new ArrayList<>();
      List<OrderView> changedOrders = new ArrayList<>();
      List<ResoldTicket> resoldTickets = new ArrayList<>();
      List<ReissuedOrder> reissuedOrders = new ArrayList<>();
      Set<String> orders = new HashSet<>();
      Map<String, Integer> types = new HashMap<>();
      List<TicketType> knownTypes = new ArrayList<>(event.prices().ticketTypes());
      knownTypes.forEach(type -> types.putIfAbsent(type.key(), types.size()));
      for (OrderView order : view.orders(number)) {
        orders.add(order.reference());
        for (TicketChange resale : order.annotations().tickets().changesOf(TicketAction.RESELL)) {
          if (resale.event() == number) {
            resoldTickets.add(
                new ResoldTicket(
                    TicketCode.orderNumber(order.reference()), resale.object(), resale.ordinal()));
          }
        }
        if (order.hasTickets()) {
          if (order.link().codesFromSeconds() > 0) {
            reissuedOrders.add(
                new ReissuedOrder(
                    TicketCode.orderNumber(order.reference()), order.link().codesFromSeconds()));
          }
          addRemovedTypes(order, number, knownTypes, types);
          if (order.hasChangedTickets()) {
            changedOrders.add(order);
          } else {
            for (OrderLine line : order.lines()) {
              if (line.event() == number) {
                int type = types.getOrDefault(line.ticketType(), TicketCode.NO_TICKET_TYPE);
                places.add(
                    TicketRun.withImplicitOrdinals(
                        order.reference(), line.object(), line.quantity(), type));
              }
            }
          }
        }
      }
      if (!cancelled) {
        addDirectBookings(event, orders, places);
      }
      return new Snapshot(
          number,
          view.wallMillis(),
          knownTypes.stream().map(TicketType::name).toList(),
          types,
          places,
          changedOrders,
          resoldTickets,
          reissuedOrders);
    }

    /** Tickets keep their type after the organiser has removed it from the prices. */
    private static void addRemovedTypes(
        OrderView order, int event, List<TicketType> knownTypes, Map<String, Integer> types) {
      for (OrderLine line : order.lines()) {
        if (line.event() == event
            && !line.typeName().isEmpty()
            && knownTypes.size() < TicketCode.NO_TICKET_TYPE
            && types.putIfAbsent(line.ticketType(), knownTypes.size()) == null) {
          knownTypes.add(new TicketType(line.ticketType(), line.typeName()));
        }
      }
    }

    Set<String> orderReferences() {
      return Stream.concat(
              places.stream().map(TicketRun::reference), changed.stream().map(OrderView::reference))
          .collect(Collectors.toSet());
    }

    /** The tickets of a changed order, one by one. */
    private List<TicketRun> ticketRunsOf(OrderView order, List<HeldTicket> tickets) {
      List<String> holders =
          Stream.concat(Stream.of(""), tickets.stream().map(HeldTicket::holderKey))
              .distinct()
              .toList();
      return tickets.stream()
          .filter(ticket -> ticket.place().event() == event)
          .map(ticket ->
              new TicketRun(
                  order.reference(),
                  ticket.place().object(),
                  ticket.place().ordinal(),
                  1,
                  types.getOrDefault(ticket.place().ticketType(), TicketCode.NO_TICKET_TYPE),
                  holders.indexOf(ticket.holderKey()),
                  ticket.recipientName()))
          .toList();
    }

    /** Adds what was booked without an order. */
    private static void addDirectBookings(
        EventView event, Set<String> orders, List<TicketRun> places) {
      for (int object = 0; object < event.venue().objectCount(); object++) {
        Map<String, Integer> people = DirectBookings.quantitiesByReference(event, object, orders);
        for (Map.Entry<String, Integer> entry : people.entrySet()) {
          places.add(
              TicketRun.withImplicitOrdinals(
                  entry.getKey(), object, entry.getValue(), TicketCode.NO_TICKET_TYPE));
        }
      }
    }
  }

  /**
   * The buyers' names.
   *
   * @param until when scanners must erase them; null if none are provided
   */
  record Names(Map<String, String> byOrder, @Nullable Instant until) {
    static final Names NONE = new Names(Map.of(), null);
  }

  /**
   * Builds the list.
   *
   * @param changedFacts the tickets of orders with corrections or transfers, by reference
   */
  static CheckInList of(
      Snapshot snapshot,
      Map<String, IssuedFacts> changedFacts,
      Function<OrderView, List<HeldTicket>> tickets,
      Names names,
      Map<String, List<ImportedBarcodeStore.Entry>> barcodes) {
    List<PartBuilder> parts = new ArrayList<>();
    for (int part = 0; part < PARTS; part++) {
      parts.add(new PartBuilder());
    }
    List<TicketRun> places = new ArrayList<>(snapshot.places);
    Map<PhoneScans.Ticket, PhoneScans.Ticket> moves = new HashMap<>();
    for (OrderView order : snapshot.changed) {
      IssuedFacts facts = changedFacts.getOrDefault(order.reference(), IssuedFacts.NOTHING);
      places.addAll(snapshot.ticketRunsOf(order, tickets.apply(order)));
      long number = TicketCode.orderNumber(order.reference());
      for (IssuedFacts.FormerTicket oldTicket : facts.formerTickets()) {
        if (oldTicket.ticket().event() == snapshot.event) {
          parts
              .get((int) (number % PARTS))
              .add(number, oldTicket, snapshot.event, order.annotations().tickets());
          if (oldTicket.replacement().event() == snapshot.event) {
            moves.putIfAbsent(
                ticketId(number, oldTicket.ticket()), ticketId(number, oldTicket.replacement()));
          }
        }
      }
    }
    int people = 0;
    String reference = "";
    long order = TicketCode.orderNumber(reference);
    for (TicketRun place : places) {
      if (!place.reference.equals(reference)) {
        reference = place.reference;
        order = TicketCode.orderNumber(reference);
      }
      String name =
          names.until == null
              ? ""
              : place.holder == 0 ? names.byOrder.getOrDefault(reference, "") : place.name;
      parts.get((int) (order % PARTS)).add(order, place, name);
      people += place.quantity;
    }
    barcodes.forEach((orderReference, entries) -> {
      long number = TicketCode.orderNumber(orderReference);
      entries.forEach(entry ->
          parts
              .get((int) (number % PARTS))
              .add(new ImportedBarcode(entry.hash(), number, entry.object(), entry.ordinal())));
    });
    snapshot.resold.forEach(ticket -> parts.get((int) (ticket.order() % PARTS)).add(ticket));
    snapshot.reissued.forEach(reissue -> parts.get((int) (reissue.order() % PARTS)).add(reissue));
    List<PlacePart> placeParts = new ArrayList<>();
    for (int part = 0; part < PARTS; part++) {
      placeParts.add(parts.get(part).build(part));
    }
    return new CheckInList(
        snapshot.wallMillis / 1000, people, snapshot.ticketTypes, placeParts, names.until, moves);
  }

  private static PhoneScans.Ticket ticketId(long order, TicketPlace place) {
    return new PhoneScans.Ticket(place.object(), place.ordinal(), order);
  }

  /** Returns the parts that differ from a scanner's versions, which are in part order. */
  List<PlacePart> changedParts(List<String> versions) {
    return parts.stream()
        .filter(part ->
            part.part() >= versions.size() || !versions.get(part.part()).equals(part.version()))
        .toList();
  }

  private static final class PartBuilder {
    private final List<Long> orders = new ArrayList<>();
    private final List<Integer> objects = new ArrayList<>();
    private final List<Integer> quantities = new ArrayList<>();
    private final List<Integer> types = new ArrayList<>();
    private final List<String> names = new ArrayList<>();
    private final List<Integer> ordinals = new ArrayList<>();
    private final List<Integer> holders = new ArrayList<>();
    private final List<ResoldTicket> resold = new ArrayList<>();
    private final List<ReissuedOrder> reissued = new ArrayList<>();
    private final List<FormerTicket> former = new ArrayList<>();
    private final List<ImportedBarcode> barcodes = new ArrayList<>();
    private final Map<List<Long>, Integer> counted = new HashMap<>();
    private boolean consecutive = true;
    private final MessageDigest digest = WorkspaceKeys.sha256();
    private final ByteBuffer row = ByteBuffer.allocate(28);

    void add(long order, TicketRun place, String name) {
      orders.add(order);
      objects.add(place.object);
      quantities.add(place.quantity);
      types.add(place.ticketType);
      names.add(name);
      holders.add(place.holder);
      int after = counted.merge(List.of(order, (long) place.object), place.quantity, Integer::sum);
      int next = after - place.quantity;
      int ordinal = place.ordinal == COUNTED ? next : place.ordinal;
      ordinals.add(ordinal);
      // Phones count by themselves where no ticket is missing.
      consecutive &= ordinal == next;
      row.clear();
      row.putLong(order).putInt(place.object).putInt(ordinal);
      row.putInt(place.quantity).putInt(place.ticketType).putInt(place.holder);
      digest.update(row.array());
      digest.update(name.getBytes(UTF_8));
    }

    void add(long order, IssuedFacts.FormerTicket ticket, int event, TicketHistory history) {
      boolean here = ticket.replacement().event() == event;
      FormerTicket formerTicket =
          new FormerTicket(
              order,
              ticket.ticket().object(),
              ticket.ticket().ordinal(),
              here ? ticket.replacement().object() : null,
              here ? ticket.replacement().ordinal() : null,
              ticket.reusedWallMillis() / 1000,
              ticket.isTransferred(history) ? true : null);
      former.add(formerTicket);
      digest.update(formerTicket.toString().getBytes(UTF_8));
    }

    void add(ResoldTicket ticket) {
      resold.add(ticket);
      digest.update(ticket.toString().getBytes(UTF_8));
    }

    void add(ReissuedOrder order) {
      reissued.add(order);
      digest.update(order.toString().getBytes(UTF_8));
    }

    void add(ImportedBarcode barcode) {
      barcodes.add(barcode);
      digest.update(barcode.toString().getBytes(UTF_8));
    }

    PlacePart build(int part) {
      String version = HexFormat.of().formatHex(digest.digest(), 0, VERSION_BYTES);
      boolean named = names.stream().anyMatch(name -> !name.isEmpty());
      return new PlacePart(
          part,
          version,
          orders,
          objects,
          quantities,
          types,
          named ? names : null,
          consecutive ? null : ordinals,
          former.isEmpty() ? null : former,
          barcodes.isEmpty() ? null : barcodes,
          holders.stream().allMatch(holder -> holder == 0) ? null : holders,
          resold.isEmpty() ? null : resold,
          reissued.isEmpty() ? null : reissued);
    }
  }
}
