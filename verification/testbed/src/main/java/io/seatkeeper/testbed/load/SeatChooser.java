package io.seatkeeper.testbed.load;

import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/** Picks places from the map as a buyer would by hand. */
final class SeatChooser {
  private static final int ATTEMPTS = 4;

  private final ClientVenueModel venue;
  private final double favour;

  /**
   * Creates a chooser.
   *
   * @param favour the bias towards good places; 1 for none
   */
  SeatChooser(ClientVenueModel venue, double favour) {
    this.venue = venue;
    this.favour = favour;
  }

  /**
   * Picks up to {@code party} places, fewer when the buyer sees no room for all of them together.
   *
   * @param choosy true: good places are liked better, and so buyers collide; false: anything will
   *     do
   * @return empty when the map shows nothing
   */
  List<ObjectQuantity> choose(
      SeatMapSnapshot snapshot, RandomGenerator random, int party, boolean choosy) {
    List<ObjectQuantity> best = List.of();
    if (snapshot.freeObjectCount() == 0) {
      return chooseArea(snapshot, random, party);
    }
    for (int look = 0; look < ATTEMPTS && best.size() < party; look++) {
      List<ObjectQuantity> freeSeats =
          freeSeatsAround(snapshot, startingPoint(snapshot, random, choosy), party, random);
      if (freeSeats.size() > best.size()) {
        best = freeSeats;
      }
    }
    return best;
  }

  /** Picks room in an area; empty when no area has any. */
  List<ObjectQuantity> chooseArea(SeatMapSnapshot snapshot, RandomGenerator random, int party) {
    if (snapshot.openAreaCount() == 0) {
      return List.of();
    }
    int area = snapshot.openArea(random.nextInt(snapshot.openAreaCount()));
    SeatMapSnapshot.AreaCount count = snapshot.areas().get(area);
    int room = count == null ? 0 : count.free();
    return List.of(new ObjectQuantity(venue.label(area), Math.clamp(party, 1, Math.max(1, room))));
  }

  private int startingPoint(SeatMapSnapshot snapshot, RandomGenerator random, boolean choosy) {
    double wish = random.nextDouble();
    double rank = choosy ? Math.pow(wish, favour) : wish;
    return snapshot.freeObject((int) (rank * snapshot.freeObjectCount()));
  }

  /** The free neighbours around an object, it included: as many as the party needs, in a row. */
  private List<ObjectQuantity> freeSeatsAround(
      SeatMapSnapshot snapshot, int start, int party, RandomGenerator random) {
    int first = start;
    int last = start;
    boolean leftwards = random.nextBoolean();
    for (int side = 0; side < 2; side++) {
      while (leftwards
          && last - first + 1 < party
          && first > venue.runStart(start)
          && snapshot.isFree(first - 1)) {
        first--;
      }
      while (!leftwards
          && last - first + 1 < party
          && last + 1 < venue.runEnd(start)
          && snapshot.isFree(last + 1)) {
        last++;
      }
      leftwards = !leftwards;
    }
    List<ObjectQuantity> places = new ArrayList<>(last - first + 1);
    for (int object = first; object <= last; object++) {
      places.add(new ObjectQuantity(venue.label(object), 1));
    }
    return places;
  }
}
