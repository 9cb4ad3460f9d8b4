package io.seatkeeper.server.imports.guests;

import io.seatkeeper.core.chart.ObjectKind;
import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.chart.VenueObject;
import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.events.LabelResolver;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Chooses seats for guests whose list names only a table, a row, a section or nothing. Unlike best
 * available, it holds nothing, so that a preview shows the same seats as the import.
 */
final class GuestSeatChooser {
  private final EventMetadata event;
  private final Venue venue;
  private final Prices prices;

  /** The ascending spots of each table, row and section, and of the venue; built on demand. */
  private final Map<String, List<Integer>> scopes = new HashMap<>();

  /** Seats only get fewer, so each search continues where the last one of its kind ended. */
  private final Map<String, Integer> cursors = new HashMap<>();

  private final BitSet freeSpots = new BitSet();
  private final BitSet assigned = new BitSet();

  GuestSeatChooser(EventMetadata event, Prices prices) {
    this.event = event;
    this.venue = event.venue();
    this.prices = prices;
  }

  boolean hasSeatsIn(String scope) {
    return !spotsOf(scope).isEmpty();
  }

  /** Assigns up to a quantity of a party's earlier seats, as far as they are in the scope. */
  List<Integer> keep(String scope, int quantity, Stream<Integer> earlierSeats) {
    List<Integer> spots = spotsOf(scope);
    List<Integer> keptSeats =
        earlierSeats
            .distinct()
            .filter(object ->
                !assigned.get(object) && Collections.binarySearch(spots, venue.spotOf(object)) >= 0)
            .limit(quantity)
            .toList();
    keptSeats.forEach(this::assign);
    return keptSeats;
  }

  /** Assigns the first free seats, adjacent ones if possible; none if too few are free. */
  List<Integer> choose(String scope, int quantity) {
    List<Integer> adjacentSeats = find(scope, quantity, true);
    List<Integer> seats = adjacentSeats.isEmpty() ? find(scope, quantity, false) : adjacentSeats;
    seats.forEach(this::assign);
    return seats;
  }

  private void assign(int object) {
    assigned.set(object);
    freeSpots.clear(venue.spotOf(object));
  }

  private List<Integer> find(String scope, int quantity, boolean adjacent) {
    List<Integer> spots = spotsOf(scope);
    String search = quantity + " " + adjacent + " " + scope;
    List<Integer> seats = new ArrayList<>();
    int at = cursors.getOrDefault(search, 0);
    for (; at < spots.size() && seats.size() < quantity; at++) {
      int spot = spots.get(at);
      if (freeSpots.get(spot)) {
        if (adjacent && !seats.isEmpty() && !areAdjacent(seats.getLast(), spot)) {
          seats.clear();
        }
        seats.add(spot);
      }
    }
    cursors.put(search, at);
    return seats.size() < quantity ? List.of() : seats.stream().map(venue::objectAt).toList();
  }

  private boolean areAdjacent(int spot, int next) {
    return next == spot + 1 && venue.runAt(spot) == venue.runAt(next);
  }

  private List<Integer> spotsOf(String scope) {
    if (scopes.isEmpty()) {
      indexScopes();
      findFreeSpots();
    }
    return scopes.getOrDefault(
        scope.isEmpty() ? "" : LabelResolver.normaliseWords(scope), List.of());
  }

  private void indexScopes() {
    List<Integer> allSpots = new ArrayList<>();
    Map<String, List<Integer>> rows = new HashMap<>();
    for (int spot = 0; spot < venue.spotCount(); spot++) {
      VenueObject seat = venue.objectAtSpot(spot);
      if (seat.kind() == ObjectKind.SEAT) {
        allSpots.add(spot);
        add(rows, seat.label().substring(0, Math.max(0, seat.label().lastIndexOf('-'))), spot);
        add(scopes, seat.section() < 0 ? "" : venue.sections().get(seat.section()).label(), spot);
      }
    }
    // A list may say 5 for Ballroom-Table 5, unless another table or row ends like that too.
    Map<String, List<Integer>> bySuffix = new HashMap<>();
    rows.forEach((words, spots) -> {
      scopes.putIfAbsent(words, spots);
      for (int i = words.indexOf(' '); i >= 0; i = words.indexOf(' ', i + 1)) {
        bySuffix.merge(words.substring(i + 1), spots, (_, _) -> List.of());
      }
    });
    bySuffix.forEach(scopes::putIfAbsent);
    scopes.put("", allSpots);
  }

  private static void add(Map<String, List<Integer>> index, String name, int spot) {
    if (!name.isEmpty()) {
      index.computeIfAbsent(LabelResolver.normaliseWords(name), _ -> new ArrayList<>()).add(spot);
    }
  }

  private void findFreeSpots() {
    freeSpots.or(
        event.read((view, eventView) -> {
          BitSet result = new BitSet();
          for (int spot = 0; spot < venue.spotCount(); spot++) {
            result.set(spot, eventView.freeToPublic(venue.objectAt(spot)) > 0);
          }
          // The parties of an interrupted import then get the same seats, and their orders.
          view.orders(event.number()).stream()
              .filter(order -> order.state() == OrderState.OPEN && ImportedOrders.isImported(order))
              .flatMap(order -> order.lines().stream())
              .forEach(line -> result.set(venue.spotOf(line.object())));
          return result;
        }));
    for (int spot = 0; spot < venue.spotCount(); spot++) {
      VenueObject seat = venue.objectAtSpot(spot);
      if (seat.accessible() || seat.companion() || !hasPrice(seat)) {
        freeSpots.clear(spot);
      }
    }
  }

  private boolean hasPrice(VenueObject seat) {
    String category = venue.categories().get(seat.category()).key();
    return prices.isFree()
        || prices.ticketTypes().stream()
            .anyMatch(type -> prices.price(category, type.key()) != null);
  }
}
