package io.seatkeeper.server.api.imports;

import io.seatkeeper.core.command.OrderItem;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The people in an imported list who share one order.
 *
 * @param line the first that has them
 * @param reference what the other system calls their order; empty for nothing
 */
record GuestParty(
    int line, String name, String mail, String language, String reference, List<Place> places) {
  /** A seat, or room for some people in an area; the ticket type is empty where all is free. */
  record Place(int line, int object, int quantity, String ticketType) {}

  int people() {
    return places.stream().mapToInt(Place::quantity).sum();
  }

  /** The same in parts of so many people at most: an order has no more. */
  List<GuestParty> inParts(int most) {
    List<GuestParty> parts = new ArrayList<>();
    int room = 0;
    for (Place place : places) {
      int left = place.quantity();
      while (left > 0) {
        if (room == 0) {
          parts.add(
              new GuestParty(place.line(), name, mail, language, reference, new ArrayList<>()));
          room = most;
        }
        int some = Math.min(left, room);
        parts
            .getLast()
            .places()
            .add(new Place(place.line(), place.object(), some, place.ticketType()));
        left -= some;
        room -= some;
      }
    }
    return parts;
  }

  /** What is ordered: lines of one area and ticket type are one item. */
  List<OrderItem> items(int event) {
    Map<Map.Entry<Integer, String>, Integer> counts = new LinkedHashMap<>();
    places.forEach(
        place ->
            counts.merge(
                Map.entry(place.object(), place.ticketType()), place.quantity(), Integer::sum));
    List<OrderItem> items = new ArrayList<>();
    counts.forEach(
        (kind, count) -> items.add(new OrderItem(event, kind.getKey(), count, kind.getValue())));
    return items;
  }

  /** How many people it has in each object. */
  SortedMap<Integer, Integer> peopleByObject() {
    SortedMap<Integer, Integer> people = new TreeMap<>();
    places.forEach(place -> people.merge(place.object(), place.quantity(), Integer::sum));
    return people;
  }
}
