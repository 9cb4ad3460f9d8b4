package io.seatkeeper.server.orders.conversion;

import io.seatkeeper.core.command.OrderCommand.TicketAction;
import io.seatkeeper.core.outcome.Change.ObjectChanged;
import io.seatkeeper.core.outcome.Change.OrderChanged;
import io.seatkeeper.core.outcome.Change.Reason;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.replication.AuditReader.About;
import io.seatkeeper.replication.AuditReader.AuditPage;
import io.seatkeeper.replication.AuditReader.AuditQuery;
import io.seatkeeper.replication.AuditReader.AuditRecord;
import io.seatkeeper.replication.AuditReader.Direction;
import io.seatkeeper.server.orders.conversion.OrderRevision.AddedTickets;
import io.seatkeeper.server.state.auditlog.EventAuditLog;
import io.seatkeeper.server.state.auditlog.Timeline;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The revisions of orders since they got their tickets, from their events' audit logs. Not for
 * event loops.
 */
record PaidOrderHistory(EventAuditLog auditLog, Timeline timeline) {
  /**
   * @param revisions oldest first; empty if the order never had tickets
   * @param complete whether this node has the order's audit records from its opening until now
   */
  record History(List<OrderRevision> revisions, boolean complete) {}

  /**
   * By time first, because log indexes start over when a group moves. Within an entry, an order
   * follows its places.
   */
  private static final Comparator<AuditRecord> CHRONOLOGICAL =
      Comparator.comparingLong(AuditRecord::wallMillis)
          .thenComparingLong(AuditRecord::index)
          .thenComparing(record -> record.change() instanceof OrderChanged);

  History historyOf(OrderView order) {
    if (isUnchangedSincePayment(order)) {
      return unchanged(order);
    }
    List<AuditRecord> records = new ArrayList<>();
    for (int event : order.events()) {
      readAuditLog(event, new About.OneOrder(order.reference()), records::add);
    }
    return buildHistory(order, records);
  }

  /** Returns the histories of many orders by reference, reading each audit log once. */
  Map<String, History> historiesOf(List<OrderView> orders) {
    Map<String, List<AuditRecord>> records = new HashMap<>();
    Set<Integer> events = new TreeSet<>();
    Set<String> correctedOrders = new TreeSet<>();
    for (OrderView order : orders) {
      if (!isUnchangedSincePayment(order)) {
        records.put(order.reference(), new ArrayList<>());
        events.addAll(order.events());
      }
      if (order.isCorrected()) {
        correctedOrders.add(order.reference());
      }
    }
    for (int event : events) {
      readAuditLog(
          event,
          new About.Everything(),
          record -> {
            String reference = orderReference(record, correctedOrders);
            List<AuditRecord> orderRecords = reference.isEmpty() ? null : records.get(reference);
            if (orderRecords != null) {
              orderRecords.add(record);
            }
          });
    }
    Map<String, History> histories = new HashMap<>();
    for (OrderView order : orders) {
      List<AuditRecord> orderRecords = records.get(order.reference());
      histories.put(
          order.reference(),
          orderRecords == null ? unchanged(order) : buildHistory(order, orderRecords));
    }
    return histories;
  }

  private static History unchanged(OrderView order) {
    return new History(List.of(initialRevision(order)), true);
  }

  private static boolean isUnchangedSincePayment(OrderView order) {
    return order.state() == OrderState.CAPTURED && order.ledger().isEmpty();
  }

  private static OrderRevision initialRevision(OrderView order) {
    return new OrderRevision(order.changedWallMillis(), true, order.total(), 0, List.of());
  }

  /** The order that a record matters to; empty for none. */
  private static String orderReference(AuditRecord record, Set<String> correctedOrders) {
    return switch (record.change()) {
      case OrderChanged order -> order.order();
      case ObjectChanged object when correctedOrders.contains(object.order()) -> object.order();
      default -> "";
    };
  }

  private interface RecordConsumer {
    void accept(AuditRecord record);
  }

  private void readAuditLog(int event, About subject, RecordConsumer consumer) {
    AuditQuery query =
        new AuditQuery(event, Direction.OLDEST_FIRST, 0, 0, subject, AuditQuery.MAX_LIMIT);
    while (true) {
      AuditPage page = auditLog.read(query);
      page.records().forEach(consumer::accept);
      if (page.next() == 0) {
        return;
      }
      query = query.nextPage(page);
    }
  }

  private History buildHistory(OrderView order, List<AuditRecord> ownRecords) {
    if (order.events().size() > 1) {
      ownRecords.sort(CHRONOLOGICAL);
    }
    List<AuditRecord> records = timeline.historyOf(order, ownRecords);
    boolean opened =
        records.stream()
            .anyMatch(record ->
                record.change() instanceof OrderChanged change
                    && change.state() == OrderState.OPEN);
    boolean current =
        records.stream().anyMatch(record -> record.wallMillis() >= order.changedWallMillis());
    List<OrderRevision> revisions = buildRevisions(order, records);
    return new History(revisions, opened && current && hasNoGap(order, records, revisions));
  }

  /** A missing record would show as an event without a booking, or as too few corrections. */
  private static boolean hasNoGap(
      OrderView order, List<AuditRecord> records, List<OrderRevision> revisions) {
    // Only corrections are replayed from the records of places.
    if (revisions.isEmpty() || !order.isCorrected()) {
      return true;
    }
    Set<Integer> bookedEvents = new HashSet<>();
    int confirmations = 0;
    for (AuditRecord record : records) {
      if (record.change() instanceof ObjectChanged object && object.reason() == Reason.BOOKED) {
        bookedEvents.add(object.event());
      } else if (record.change() instanceof OrderChanged change
          && change.state() == OrderState.CONFIRMED) {
        confirmations++;
      }
    }
    // Neither a reservation's corrections nor the one that ends an order has a statement.
    int withoutStatement = Math.max(0, confirmations - 1) + (order.hasTickets() ? 0 : 1);
    int withStatement = OrderRevisions.statementsOf(order, revisions).size() - 1;
    return bookedEvents.containsAll(order.events())
        && withStatement + withoutStatement >= order.corrections().count();
  }

  private static List<OrderRevision> buildRevisions(OrderView order, List<AuditRecord> records) {
    List<OrderRevision> revisions = new ArrayList<>();
    List<AddedTickets> addedTickets = new ArrayList<>();
    int returnCount = 0;
    for (AuditRecord record : records) {
      // The audit log may be ahead of the order that was read.
      if (record.wallMillis() > order.changedWallMillis()) {
        break;
      }
      if (record.change() instanceof ObjectChanged object) {
        returnCount += object.reason() == Reason.RELEASED ? 1 : 0;
        if (object.reason() == Reason.BOOKED) {
          addedTickets.add(new AddedTickets(object.event(), object.object(), object.quantity()));
        }
      } else if (record.change() instanceof OrderChanged orderChange) {
        // A reservation that lost all that cost something counts from when it became free.
        boolean unpaid = orderChange.state() == OrderState.CONFIRMED && orderChange.total() > 0;
        boolean isBooked = orderChange.state().isBooked() && !unpaid;
        if (orderChange.action() == TicketAction.RESELL) {
          // Its place was released when the ticket was offered.
          revisions.add(
              new OrderRevision(record.wallMillis(), isBooked, orderChange.total(), 1, List.of()));
        } else if (orderChange.action() == TicketAction.NONE
            && (isBooked || !revisions.isEmpty())) {
          revisions.add(
              new OrderRevision(
                  record.wallMillis(), isBooked, orderChange.total(), returnCount, addedTickets));
        }
        returnCount = 0;
        addedTickets.clear();
      }
    }
    // Another node's audit log may begin later than the order.
    return revisions.isEmpty() && order.isPaid() ? List.of(initialRevision(order)) : revisions;
  }
}
