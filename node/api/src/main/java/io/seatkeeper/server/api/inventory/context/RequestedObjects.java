package io.seatkeeper.server.api.inventory.context;

import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.chart.VenueObject;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.server.api.inventory.context.CommonRequests.EventObjects;
import io.seatkeeper.server.api.inventory.context.CommonRequests.ObjectRef;
import io.seatkeeper.server.api.inventory.context.CommonResponses.TakenObject;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.problem.Problem;
import java.util.ArrayList;
import java.util.List;

/**
 * The objects that a request names, grouped by event.
 *
 * @param across whether the route accepts several events; the response then names them too
 */
public record RequestedObjects(List<EventObjects> selections, boolean across) {
  private static final int MAX_OBJECTS = 100;

  /** Objects of the event in the path. */
  public static RequestedObjects of(Exchange exchange, List<ObjectRef> objects) {
    return new RequestedObjects(List.of(new EventObjects(exchange.param("event"), objects)), false);
  }

  /** Objects of the events in the body. */
  public static RequestedObjects across(List<EventObjects> selections) {
    return new RequestedObjects(selections, true);
  }

  /** The events' keys, in the request's order. */
  public List<String> events() {
    return selections.stream().map(EventObjects::event).toList();
  }

  /** Rejects a request with no objects, or too many. */
  public void check() {
    if (selections.isEmpty()) {
      throw Problem.of(Rejection.NOTHING_SELECTED, "").at("/selections").thrown();
    }
    int objects = 0;
    for (EventObjects one : selections) {
      objects += one.objects().size();
      if (one.objects().isEmpty()) {
        throw Problem.of(Rejection.NOTHING_SELECTED, "").thrown();
      }
    }
    if (objects > MAX_OBJECTS) {
      throw Problem.of(Rejection.TOO_MANY_OBJECTS, Integer.toString(MAX_OBJECTS)).thrown();
    }
  }

  /** Whether every label matches without normalisation. */
  public boolean isExact(List<EventMetadata> about) {
    for (int index = 0; index < about.size(); index++) {
      Venue venue = about.get(index).venue();
      for (ObjectRef ref : selections.get(index).objects()) {
        if (venue.indexOf(ref.label()) < 0) {
          return false;
        }
      }
    }
    return true;
  }

  /** Resolves the labels to object indexes. */
  public List<Selection> select(List<EventMetadata> about) {
    List<Selection> selected = new ArrayList<>(about.size());
    for (int index = 0; index < about.size(); index++) {
      EventMetadata metadata = about.get(index);
      if (!metadata.group().equals(about.getFirst().group())) {
        throw Problem.of(Rejection.EVENTS_IN_DIFFERENT_GROUPS, metadata.key()).thrown();
      }
      selected.add(metadata.select(selections.get(index).objects()));
    }
    return selected;
  }

  /** Returns the requested objects for a response. */
  public List<TakenObject> named(List<EventMetadata> about) {
    List<TakenObject> objects = new ArrayList<>();
    for (int index = 0; index < about.size(); index++) {
      EventMetadata metadata = about.get(index);
      for (ObjectRef ref : selections.get(index).objects()) {
        objects.add(taken(metadata, metadata.labels().indexOf(ref.label()), ref.count(), across));
      }
    }
    return objects;
  }

  /** Returns an outcome's objects for a response. */
  public static List<TakenObject> taken(
      List<EventMetadata> about, List<Selection> selections, boolean across) {
    List<TakenObject> objects = new ArrayList<>();
    for (Selection selection : selections) {
      for (EventMetadata metadata : about) {
        if (metadata.number() == selection.event()) {
          for (int position = 0; position < selection.size(); position++) {
            objects.add(
                taken(metadata, selection.object(position), selection.quantity(position), across));
          }
          break;
        }
      }
    }
    return objects;
  }

  private static TakenObject taken(
      EventMetadata metadata, int object, int quantity, boolean across) {
    Venue venue = metadata.venueWith(object);
    VenueObject drawn = venue.object(object);
    return new TakenObject(
        across ? metadata.key() : null,
        drawn.label(),
        quantity,
        venue.categories().get(drawn.category()).key());
  }
}
