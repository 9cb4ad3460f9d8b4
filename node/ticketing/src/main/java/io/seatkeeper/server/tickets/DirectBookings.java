package io.seatkeeper.server.tickets;

import io.seatkeeper.core.order.TicketPlace;
import io.seatkeeper.core.outcome.Change.ObjectChanged;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.EventView.AreaShareView;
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
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Places that a shop's server or a clerk booked under their own reference, without an order. The
 * event records which places they are, and its audit log records when they were booked. Not for
 * event loops.
 */
public record DirectBookings(EventAuditLog auditLog) {
  private static final int PAGE = 1000;

  /** Returns the places booked under a reference, in index order. */
  public static List<TicketPlace> findPlaces(EventMetadata event, String order) {
    return event.readOr(List.of(), (_, view) -> collectPlaces(view, order));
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
