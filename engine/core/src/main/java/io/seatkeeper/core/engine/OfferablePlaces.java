package io.seatkeeper.core.engine;

import io.seatkeeper.core.chart.BestAvailableSeatIndex;
import io.seatkeeper.core.chart.ObjectKind;
import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.chart.VenueObject;
import io.seatkeeper.core.pricing.TierBudget;
import io.seatkeeper.core.state.EventInventoryTable;
import io.seatkeeper.core.state.EventState;
import io.seatkeeper.core.waitinglist.AvailablePlaces;
import io.seatkeeper.core.waitinglist.AvailablePlaces.Group;
import java.util.BitSet;
import java.util.Map;

/**
 * Finds the places that a waiting list can offer: seats and standing places that are for sale, not
 * accessible and in no channel. A seat offered for return may be in a channel.
 *
 * @param setAside the quantities that the list holds, by object
 */
record OfferablePlaces(EventState event, Map<Integer, Integer> setAside, TierBudget budget) {

  /** The returned places of a category, and at most so many unsold ones: standing places first. */
  AvailablePlaces inCategory(int category, int unsoldCount) {
    Venue venue = event.venue();
    AvailablePlaces places = new AvailablePlaces();
    boolean limited = unsoldCount != TierBudget.UNLIMITED;
    int left = unsoldCount;
    for (int area = 0; area < venue.areaCount(); area++) {
      int object = venue.objectOfArea(area);
      if (isEligibleIn(object, category)) {
        int room =
            WaitingListAllocator.freeQuantity(event, object) + setAside.getOrDefault(object, 0);
        int returnCount = limited ? Math.min(room, budget.availableReturns(object)) : room;
        int unsoldTaken = Math.min(left, room - returnCount);
        left -= unsoldTaken;
        places.add(new Group(venue.spotOf(object), returnCount + unsoldTaken, true));
      }
    }
    long[] seats = event.objects().openSeats().clone();
    for (int object : setAside.keySet()) {
      seats[venue.spotOf(object) >>> 6] |= 1L << venue.spotOf(object);
    }
    if (limited) {
      limitUnsoldSeats(seats, category, left);
    }
    addSeats(places, seats, category);
    return places;
  }

  private void limitUnsoldSeats(long[] seats, int category, int max) {
    BitSet spots = BitSet.valueOf(seats);
    int keptCount = 0;
    for (int spot = spots.nextSetBit(0); spot >= 0; spot = spots.nextSetBit(spot + 1)) {
      int object = event.venue().objectAt(spot);
      if (isEligibleIn(object, category)
          && !event.objects().isArea(object)
          && budget.availableReturns(object) == 0
          && ++keptCount > max) {
        seats[spot >>> 6] &= ~(1L << spot);
      }
    }
  }

  private void addSeats(AvailablePlaces places, long[] seats, int category) {
    Venue venue = event.venue();
    BestAvailableSeatIndex.Stretches rows = event.chart().seatIndex().stretches(category);
    for (int row = 0; row < rows.size(); row++) {
      int first = 0;
      int size = 0;
      for (int from = rows.start(row); from < rows.end(row); from += Long.SIZE) {
        long bits =
            BestAvailableSeatIndex.extractBits(
                seats, from, Math.min(Long.SIZE, rows.end(row) - from));
        for (; bits != 0; bits &= bits - 1) {
          int spot = from + Long.numberOfTrailingZeros(bits);
          if (isEligible(event, venue.objectAt(spot))) {
            if (spot != first + size) {
              places.add(new Group(first, size, false));
              first = spot;
              size = 0;
            }
            size++;
          }
        }
      }
      places.add(new Group(first, size, false));
    }
  }

  private boolean isEligibleIn(int object, int category) {
    return event.venue().object(object).category() == category && isEligible(event, object);
  }

  static boolean isEligible(EventState event, int object) {
    EventInventoryTable objects = event.objects();
    VenueObject venueObject = event.venue().object(object);
    if (!objects.isForSale(object)
        || objects.isBlocked(object)
        || venueObject.accessible()
        || venueObject.companion()) {
      return false;
    }
    return objects.isArea(object)
        || (venueObject.kind() == ObjectKind.SEAT
            && (objects.channel(object) == 0
                || !event.view().returnOffers(object, false).isEmpty()));
  }
}
