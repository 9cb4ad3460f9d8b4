package io.seatkeeper.server.state.events;

import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.chart.VenueObject;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.server.api.bodies.CommonRequests.EventObjects;
import io.seatkeeper.server.api.bodies.CommonRequests.ObjectRef;
import io.seatkeeper.server.api.bodies.CommonResponses.TakenObject;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.requests.CellRouting;
import io.seatkeeper.server.requests.Exchange;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * The objects that a request names, grouped by event.
 *
 * @param multiEvent whether the route accepts several events; the response then names them too
 */
public record RequestedObjects(List<EventObjects> selections, boolean multiEvent) {
  private static final int MAX_OBJECTS = 100;

  /** Objects of the event in the path. */
  public static RequestedObjects of(Exchange exchange, List<ObjectRef> objects) {
    return new RequestedObjects(List.of(new EventObjects(exchange.param("event"), objects)), false);
  }

  /** Objects of the events in the body. */
  public static RequestedObjects acrossEvents(List<EventObjects> selections) {
    return new RequestedObjects(selections, true);
  }

  /** The events' keys, in the request's order. */
  public List<String> eventKeys() {
    return selections.stream().map(EventObjects::event).toList();
  }

  /** Rejects a request with no objects, or too many. */
  public void checkCount() {
    if (selections.isEmpty()) {
      throw Problem.of(Rejection.NOTHING_SELECTED, "").withPointer("/selections").toException();
    }
    int objects = 0;
    for (EventObjects eventObjects : selections) {
      objects += eventObjects.objects().size();
      if (eventObjects.objects().isEmpty()) {
        throw Problem.of(Rejection.NOTHING_SELECTED, "").toException();
      }
    }
    if (objects > MAX_OBJECTS) {
      throw Problem.of(Rejection.TOO_MANY_OBJECTS, Integer.toString(MAX_OBJECTS)).toException();
    }
  }

  /** Whether every label matches without normalisation. */
  public boolean hasExactLabels(List<EventMetadata> events) {
    for (int index = 0; index < events.size(); index++) {
      Venue venue = events.get(index).venue();
      for (ObjectRef ref : selections.get(index).objects()) {
        if (venue.indexOf(ref.label()) < 0) {
          return false;
        }
      }
    }
    return true;
  }

  /** Resolves the labels to object indexes. */
  public List<Selection> resolveLabels(List<EventMetadata> events) {
    List<Selection> result = new ArrayList<>(events.size());
    for (int index = 0; index < events.size(); index++) {
      EventMetadata metadata = events.get(index);
      if (!metadata.group().equals(events.getFirst().group())) {
        throw Problem.of(Rejection.EVENTS_IN_DIFFERENT_GROUPS, metadata.key()).toException();
      }
      result.add(metadata.resolveSelection(selections.get(index).objects()));
    }
    return result;
  }

  /** Returns the requested objects for a response. */
  public List<TakenObject> describeRequested(List<EventMetadata> events) {
    List<TakenObject> objects = new ArrayList<>();
    for (int index = 0; index < events.size(); index++) {
      EventMetadata metadata = events.get(index);
      for (ObjectRef ref : selections.get(index).objects()) {
        objects.add(
            describeTaken(
                metadata, metadata.labels().indexOf(ref.label()), ref.count(), multiEvent));
      }
    }
    return objects;
  }

  /** Returns an outcome's objects for a response. */
  public static List<TakenObject> describeTaken(
      List<EventMetadata> events, List<Selection> selections, boolean across) {
    List<TakenObject> objects = new ArrayList<>();
    for (Selection selection : selections) {
      for (EventMetadata metadata : events) {
        if (metadata.number() == selection.event()) {
          for (int position = 0; position < selection.size(); position++) {
            objects.add(
                describeTaken(
                    metadata, selection.object(position), selection.quantity(position), across));
          }
          break;
        }
      }
    }
    return objects;
  }

  private static TakenObject describeTaken(
      EventMetadata metadata, int object, int quantity, boolean across) {
    Venue venue = metadata.venueContaining(object);
    VenueObject venueObject = venue.object(object);
    return new TakenObject(
        across ? metadata.key() : null,
        venueObject.label(),
        quantity,
        venue.categories().get(venueObject.category()).key());
  }

  /**
   * Routes a request by its first event. The engine requires the others to be in the same group.
   */
  public static <T extends Record> CellRouting homeOf(
      Class<T> body, Function<T, List<EventObjects>> selections) {
    return CellRouting.homeOf(exchange ->
        selections.apply(exchange.body(body)).stream().limit(1).map(EventObjects::event).toList());
  }
}
