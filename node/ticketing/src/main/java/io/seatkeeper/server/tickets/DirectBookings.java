package io.seatkeeper.server.tickets;

import io.seatkeeper.core.order.TicketPlace;
import io.seatkeeper.core.outcome.Change.ObjectChanged;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.EventView.AreaShareView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.AuditReader.About.OneOrder;
import io.seatkeeper.replication.AuditReader.AuditPage;
import io.seatkeeper.replication.AuditReader.AuditQuery;
import io.seatkeeper.replication.AuditReader.AuditRecord;
import io.seatkeeper.replication.AuditReader.Direction;
import io.seatkeeper.server.state.auditlog.EventAuditLog;
import io.seatkeeper.server.state.events.EventMetadata;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Places that a shop's server booked under its own reference, without an order. The event records
 * which places they are, and its audit log records when they were booked. Not for event loops.
 */
public record DirectBookings(EventAuditLog auditLog) {
  private static final int PAGE = 1000;

  /** Returns the places booked under a reference, in index order. */
  public static List<TicketPlace> findPlaces(EventMetadata event, String order) {
    return event.readOr(List.of(), (_, view) -> collectPlaces(view, order));
  }

  /** Returns the number of an event's places that are booked without an order. */
  public static int countPlaces(EventMetadata event) {
    return event.readOr(0, DirectBookings::countPlaces);
  }

  private static int countPlaces(ShardView view, EventView event) {
    Set<String> orders = new HashSet<>();
    view.orders(event.event()).forEach(order -> orders.add(order.reference()));
    int places = 0;
    for (int object = 0; object < event.venue().objectCount(); object++) {
      for (int quantity : quantitiesByReference(event, object, orders).values()) {
        places += quantity;
      }
    }
    return places;
  }

  /**
   * Returns the places of an object that are booked without an order. Call under the shard's lock.
   *
   * @param orders the references of the event's orders
   */
  public static Map<String, Integer> quantitiesByReference(
      EventView event, int object, Set<String> orders) {
    if (event.venue().areaOf(object) < 0) {
      return event.statusCode(object) == EventView.BOOKED && !orders.contains(event.order(object))
          ? Map.of(event.order(object), 1)
          : Map.of();
    }
    Map<String, Integer> quantities = new LinkedHashMap<>();
    for (AreaShareView share : event.areaShares(object)) {
      if (share.token() == 0 && !orders.contains(share.order())) {
        quantities.merge(share.order(), share.quantity(), Integer::sum);
      }
    }
    return quantities;
  }

  private static List<TicketPlace> collectPlaces(EventView event, String order) {
    List<TicketPlace> places = new ArrayList<>();
    for (int object = 0; object < event.venue().objectCount(); object++) {
      int quantity = event.order(object).equals(order) ? 1 : 0;
      if (event.venue().areaOf(object) >= 0) {
        for (AreaShareView share : event.areaShares(object)) {
          quantity += share.order().equals(order) ? share.quantity() : 0;
        }
      }
      for (int ordinal = 0; ordinal < quantity; ordinal++) {
        places.add(new TicketPlace(event.event(), object, ordinal, ""));
      }
    }
    return places;
  }

  /** Returns the known booking times of these places by object, in Unix milliseconds. */
  public Map<Integer, Long> bookingTimes(
      EventMetadata event, String order, List<TicketPlace> places) {
    Set<Integer> objects = new HashSet<>();
    places.forEach(place -> objects.add(place.object()));
    Map<Integer, Long> times = new HashMap<>();
    AuditQuery query =
        new AuditQuery(event.number(), Direction.NEWEST_FIRST, 0, 0, new OneOrder(order), PAGE);
    boolean more = !objects.isEmpty();
    while (more) {
      AuditPage page = auditLog.read(query);
      for (AuditRecord entry : page.records()) {
        if (entry.change() instanceof ObjectChanged change
            && change.reason() == ObjectChanged.Reason.BOOKED
            && objects.remove(change.object())) {
          times.put(change.object(), entry.wallMillis());
        }
      }
      more = page.next() != 0 && !objects.isEmpty();
      query = query.nextPage(page);
    }
    return times;
  }
}
