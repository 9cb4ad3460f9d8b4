package io.seatkeeper.core.bestavailable;

import io.seatkeeper.core.chart.BestAvailableSeatIndex;
import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.chart.VenueObject;
import io.seatkeeper.core.command.Command.HoldBestAvailable;
import io.seatkeeper.core.command.Selection;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Finds the best available seats or standing places for a party, by rules that anyone can verify.
 *
 * <p><b>Candidates.</b> A seat is <em>open</em> when it is available, for sale and not blocked; for
 * a presale buyer it must also belong to a channel. It is <em>eligible</em> when it is open, its
 * channel may be taken, it lies in the requested section and zone (a seat's zone is its section's),
 * and it is accessible exactly when accessible seats are requested. Tables and booths are never
 * chosen, nor is a companion seat that is not accessible itself.
 *
 * <p><b>Preferences.</b> Each requested category is a preference, in the order given; without any
 * there is one preference that takes every category. Each of the following steps is tried for all
 * preferences in order before the next step; the first match wins.
 *
 * <ol>
 *   <li><b>Neighbours</b>: {@code count} eligible seats of the preference with consecutive spots in
 *       one run and one section (a seat outside all runs is a run of its own). Choices that leave
 *       no orphan come before all that leave one; then the least sum of distances; then the lowest
 *       first spot.
 *   <li><b>Scattered</b>, when allowed: {@code count} eligible seats of the preference in one
 *       section, the nearest of that section (ties: lower spot). The section with the least sum;
 *       ties: the lower section index.
 *   <li><b>Across sections</b>, when allowed: the {@code count} nearest eligible seats of the
 *       preference (ties: lower spot).
 *   <li><b>Area</b>, when allowed: the lowest-indexed area of the preference in the requested
 *       section and zone, accessible exactly when requested, for sale, not blocked, with room for
 *       {@code count} people in the allotments that may be taken.
 * </ol>
 *
 * <p>An <em>orphan</em> is a single open seat left beside the choice: the seat next to it in the
 * run is open, and the one after that is not open or lies beyond the run's end. The orphan check
 * counts all open seats, whatever their channel, category, section or accessibility. Chosen seats
 * are returned in index order.
 */
public final class BestAvailable {
  private static final long NONE = Long.MAX_VALUE;

  private final BestAvailableSeatIndex index;
  private final OpenPlaces places;
  private final HoldBestAvailable request;
  private final int requestedSection;
  private long cleanCost = NONE;
  private int cleanStart = -1;
  private long orphanCost = NONE;
  private int orphanStart = -1;

  private BestAvailable(
      BestAvailableSeatIndex index, OpenPlaces places, HoldBestAvailable request) {
    this.index = index;
    this.places = places;
    this.request = request;
    String section = request.section();
    this.requestedSection = section == null ? -1 : index.venue().sectionIndexOf(section);
  }

  /** An event's current availability. */
  public interface OpenPlaces {
    /**
     * Bit set of open seats: bit {@code spot & 63} of word {@code spot >>> 6}. Called for every
     * seat that is examined.
     */
    long[] openSeats();

    /** Bit set of the spots that belong to a channel. */
    long[] spotsInChannels();

    /** Whether the request has access to an object's channel. */
    boolean mayTakeChannelOf(int object);

    /**
     * Whether an area is for sale, not blocked and has room for people in allotments that may be
     * taken.
     */
    boolean areaHasCapacity(int object, int people);
  }

  /**
   * Chooses places; null if there are none. The requested categories, section and zone must exist,
   * and the count must be 1 to 50.
   */
  public static @Nullable Selection choose(
      BestAvailableSeatIndex index, OpenPlaces places, HoldBestAvailable request) {
    return new BestAvailable(index, places, request).choose();
  }

  private @Nullable Selection choose() {
    int[] preferences = preferredCategories();
    if (hasEnoughOpenSeats()) {
      for (int preference : preferences) {
        int start = findAdjacentSeats(index.stretches(preference));
        if (start >= 0) {
          return toSelection(consecutiveSpots(start));
        }
      }
      for (int preference : preferences) {
        int[] spots = request.scattered() ? nearestOfOneSection(preference) : null;
        if (spots != null) {
          return toSelection(spots);
        }
      }
      for (int preference : preferences) {
        int[] spots =
            request.acrossSections() ? findNearestSeats(index.seatsNearestFirst(preference)) : null;
        if (spots != null) {
          return toSelection(spots);
        }
      }
    }
    return request.area() ? findArea(preferences) : null;
  }

  private int[] preferredCategories() {
    if (request.categories().isEmpty()) {
      return new int[] {BestAvailableSeatIndex.ANY_CATEGORY};
    }
    return request.categories().stream()
        .mapToInt(index.venue()::categoryIndexOf)
        .distinct()
        .toArray();
  }

  /** Fast path for a sold-out event. */
  private boolean hasEnoughOpenSeats() {
    int openCount = 0;
    for (long word : places.openSeats()) {
      openCount += Long.bitCount(word);
      if (openCount >= request.count()) {
        return true;
      }
    }
    return false;
  }

  /**
   * The first spot of the best neighbours, or -1. Stretches come nearest first, so the search can
   * stop early.
   */
  private int findAdjacentSeats(BestAvailableSeatIndex.Stretches stretches) {
    cleanCost = NONE;
    cleanStart = -1;
    orphanCost = NONE;
    orphanStart = -1;
    int count = request.count();
    for (int stretch = 0; stretch < stretches.size(); stretch++) {
      if ((long) count * stretches.minDistance(stretch) > cleanCost) {
        break;
      }
      int start = stretches.start(stretch);
      if (stretches.end(stretch) - start >= count && isInSectionAndZone(start)) {
        searchStretch(start, stretches.end(stretch));
      }
    }
    return cleanStart >= 0 ? cleanStart : orphanStart;
  }

  /**
   * Looks at a stretch 64 seats at a time; the pieces overlap so that each window lies whole in one
   * of them.
   */
  private void searchStretch(int start, int end) {
    int count = request.count();
    for (int piece = start; piece <= end - count; piece += 65 - count) {
      long windows = windowStarts(eligibleSeatBits(piece, Math.min(end - piece, 64)), count);
      while (windows != 0) {
        considerWindow(piece + Long.numberOfTrailingZeros(windows));
        windows &= windows - 1;
      }
    }
  }

  /** The bits at which {@code count} set bits begin. */
  private static long windowStarts(long bits, int count) {
    long starts = bits;
    int runLength = 1;
    while (runLength < count && starts != 0) {
      int step = Math.min(runLength, count - runLength);
      starts &= starts >>> step;
      runLength += step;
    }
    return starts;
  }

  private void considerWindow(int start) {
    long cost = index.distanceSum(start, start + request.count());
    if (cost < cleanCost || (cost == cleanCost && start < cleanStart)) {
      if (!leavesOrphan(start, start + request.count())) {
        cleanCost = cost;
        cleanStart = start;
      } else if (cost < orphanCost || (cost == orphanCost && start < orphanStart)) {
        orphanCost = cost;
        orphanStart = start;
      }
    }
  }

  private boolean leavesOrphan(int start, int end) {
    int run = index.venue().runAt(start);
    if (run < 0) {
      return false;
    }
    int runStart = index.venue().runStart(run);
    int runEnd = index.venue().runEnd(run);
    boolean before =
        start - 1 >= runStart && isOpen(start - 1) && !(start - 2 >= runStart && isOpen(start - 2));
    boolean after = end < runEnd && isOpen(end) && !(end + 1 < runEnd && isOpen(end + 1));
    return before || after;
  }

  /**
   * Eligible seats from the spot {@code start} on, a bit each, whatever their category and section.
   */
  private long eligibleSeatBits(int start, int length) {
    long[] requestedSpots = request.accessible() ? index.accessibleSpots() : index.ordinarySpots();
    long bits = BestAvailableSeatIndex.extractBits(places.openSeats(), start, length);
    bits &= BestAvailableSeatIndex.extractBits(requestedSpots, start, length);
    long channelBits =
        bits & BestAvailableSeatIndex.extractBits(places.spotsInChannels(), start, length);
    while (channelBits != 0) {
      long lowestBit = channelBits & -channelBits;
      int spot = start + Long.numberOfTrailingZeros(lowestBit);
      if (!places.mayTakeChannelOf(index.venue().objectAt(spot))) {
        bits &= ~lowestBit;
      }
      channelBits &= ~lowestBit;
    }
    return bits;
  }

  private int @Nullable [] nearestOfOneSection(int preference) {
    int[] best = null;
    long bestCost = NONE;
    for (int section = 0; section < index.venue().sections().size(); section++) {
      if (requestedSection >= 0 && section != requestedSection) {
        continue;
      }
      int[] chosenSpots = findNearestSeats(index.seatsNearestFirst(preference, section));
      long cost = chosenSpots == null ? NONE : costOf(chosenSpots);
      if (cost < bestCost) {
        best = chosenSpots;
        bestCost = cost;
      }
    }
    return best;
  }

  private int @Nullable [] findNearestSeats(int[] nearestFirst) {
    int[] chosenSpots = new int[request.count()];
    int count = 0;
    for (int spot : nearestFirst) {
      if (isInSectionAndZone(spot) && eligibleSeatBits(spot, 1) != 0) {
        chosenSpots[count++] = spot;
        if (count == chosenSpots.length) {
          Arrays.sort(chosenSpots);
          return chosenSpots;
        }
      }
    }
    return null;
  }

  private @Nullable Selection findArea(int[] preferences) {
    Venue venue = index.venue();
    for (int preference : preferences) {
      for (int area = 0; area < venue.areaCount(); area++) {
        int object = venue.objectOfArea(area);
        VenueObject venueObject = venue.object(object);
        boolean requested =
            (preference == BestAvailableSeatIndex.ANY_CATEGORY
                    || venueObject.category() == preference)
                && venueObject.accessible() == request.accessible()
                && isInSectionAndZone(venueObject);
        if (requested && places.areaHasCapacity(object, request.count())) {
          return Selection.withQuantities(
              request.event(), new int[] {object}, new int[] {request.count()});
        }
      }
    }
    return null;
  }

  private boolean isInSectionAndZone(int spot) {
    return (request.section() == null && request.zone() == null)
        || isInSectionAndZone(index.venue().objectAtSpot(spot));
  }

  private boolean isInSectionAndZone(VenueObject venueObject) {
    int section = venueObject.section();
    return (request.section() == null || section == requestedSection)
        && (request.zone() == null
            || index.venue().sections().get(section).zone().equals(request.zone()));
  }

  private boolean isOpen(int spot) {
    return (places.openSeats()[spot >>> 6] & (1L << spot)) != 0;
  }

  private int[] consecutiveSpots(int start) {
    int[] chosenSpots = new int[request.count()];
    Arrays.setAll(chosenSpots, position -> start + position);
    return chosenSpots;
  }

  private long costOf(int[] spots) {
    long cost = 0;
    for (int spot : spots) {
      cost += index.distanceSum(spot, spot + 1);
    }
    return cost;
  }

  private Selection toSelection(int[] spots) {
    int[] objects = new int[spots.length];
    Arrays.setAll(objects, position -> index.venue().objectAt(spots[position]));
    Arrays.sort(objects);
    return Selection.of(request.event(), objects);
  }
}
