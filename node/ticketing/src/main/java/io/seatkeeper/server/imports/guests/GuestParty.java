package io.seatkeeper.server.imports.guests;

import io.seatkeeper.core.command.OrderItem;
import io.seatkeeper.server.text.NormalizedText;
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
 * @param language empty if their row has none
 * @param reference what the other system calls their order; empty for nothing
 */
record GuestParty(
    int line, String name, String mail, String language, String reference, List<Place> places) {
  /**
   * A seat, or room for some people in an area.
   *
   * @param ticketType empty where all is free
   * @param namesType whether the list says so; otherwise it is the category's first type
   * @param barcodes one for each person, or none
   */
  record Place(
      int line,
      int object,
      int quantity,
      String ticketType,
      boolean namesType,
      List<String> barcodes) {
    Place slice(int from, int to) {
      return new Place(
          line,
          object,
          to - from,
          ticketType,
          namesType,
          barcodes.isEmpty() ? barcodes : barcodes.subList(from, to));
    }
  }

  /** Rows with the same key are one party. */
  String key() {
    return reference.isEmpty() ? NormalizedText.fold(name + "\n" + mail) : "\n\n" + reference;
  }

  GuestParty withPlaces(List<Place> others) {
    return new GuestParty(line, name, mail, language, reference, others);
  }

  int quantity() {
    return places.stream().mapToInt(Place::quantity).sum();
  }

  /** Splits the party so that no part exceeds the maximum size of an order. */
  List<GuestParty> split(int maxSize) {
    List<GuestParty> parts = new ArrayList<>();
    int room = 0;
    for (Place place : places) {
      int left = place.quantity();
      while (left > 0) {
        if (room == 0) {
          parts.add(
              new GuestParty(place.line(), name, mail, language, reference, new ArrayList<>()));
          room = maxSize;
        }
        int count = Math.min(left, room);
        parts
            .getLast()
            .places()
            .add(place.slice(place.quantity() - left, place.quantity() - left + count));
        left -= count;
        room -= count;
      }
    }
    return parts;
  }

  /** Rows with the same area and ticket type become one item. */
  List<OrderItem> orderItems(int event) {
    Map<Map.Entry<Integer, String>, Integer> counts = new LinkedHashMap<>();
    places.forEach(place ->
        counts.merge(
            Map.entry(place.object(), place.ticketType()), place.quantity(), Integer::sum));
    List<OrderItem> items = new ArrayList<>();
    counts.forEach(
        (kind, count) -> items.add(new OrderItem(event, kind.getKey(), count, kind.getValue())));
    return items;
  }

  SortedMap<Integer, Integer> quantityByObject() {
    SortedMap<Integer, Integer> people = new TreeMap<>();
    places.forEach(place -> people.merge(place.object(), place.quantity(), Integer::sum));
    return people;
  }
}
