package io.seatkeeper.core.chart;

import java.util.Arrays;
import org.agrona.collections.IntArrayList;

/**
 * Precomputed index for best available: seats by distance, and stretches of adjacent seats by their
 * nearest seat. Seats are identified by their spots.
 *
 * <p>Immutable and derived from the venue alone, so events of the same chart version may share it.
 */
public final class BestAvailableSeatIndex {
  /** The preference that takes every category. */
  public static final int ANY_CATEGORY = -1;

  private static final int[] NO_SEATS = {};

  private final Venue venue;
  private final long[] distancesBefore;
  private final long[] accessible;
  private final long[] ordinary;
  private final Stretches[] stretches;
  private final int[][] nearestFirst;
  private final int[][][] nearestFirstBySection;

  public BestAvailableSeatIndex(Venue venue) {
    this.venue = venue;
    int size = venue.spotCount();
    this.distancesBefore = new long[size + 1];
    this.accessible = new long[(size + 63) >>> 6];
    this.ordinary = new long[accessible.length];
    for (int spot = 0; spot < size; spot++) {
      VenueObject venueObject = venue.objectAtSpot(spot);
      distancesBefore[spot + 1] = distancesBefore[spot] + venueObject.distance();
      if (venueObject.accessible()) {
        accessible[spot >>> 6] |= 1L << spot;
      } else if (!venueObject.companion()) {
        ordinary[spot >>> 6] |= 1L << spot;
      }
    }
    int[][] seats = seatsByPreference();
    this.stretches = new Stretches[seats.length];
    this.nearestFirst = new int[seats.length][];
    this.nearestFirstBySection = new int[seats.length][][];
    for (int preference = 0; preference < seats.length; preference++) {
      stretches[preference] = stretchesOf(seats[preference]);
      nearestFirst[preference] = sortByDistance(seats[preference]);
      nearestFirstBySection[preference] = groupBySection(nearestFirst[preference]);
    }
  }

  public Venue venue() {
    return venue;
  }

  /** Bit set of the spots of accessible objects. */
  public long[] accessibleSpots() {
    return accessible;
  }

  /** Bit set of the spots that are neither accessible nor companion seats. */
  public long[] ordinarySpots() {
    return ordinary;
  }

  /** The sum of the distances of the spots from {@code start} to {@code end - 1}. */
  public long distanceSum(int start, int end) {
    return distancesBefore[end] - distancesBefore[start];
  }

  /** Stretches of a category (or {@link #ANY_CATEGORY}), ordered by their nearest seat. */
  public Stretches stretches(int category) {
    return stretches[category + 1];
  }

  /** The seats of a category (or {@link #ANY_CATEGORY}), nearest first, then by spot. */
  public int[] seatsNearestFirst(int category) {
    return nearestFirst[category + 1];
  }

  /** The seats of a category in one section, nearest first, then by spot. */
  public int[] seatsNearestFirst(int category, int section) {
    return nearestFirstBySection[category + 1][section];
  }

  /**
   * Bits {@code start} to {@code start + length - 1} of a set, moved to the lowest place; 1 to 64
   * of them.
   */
  public static long extractBits(long[] set, int start, int length) {
    int word = start >>> 6;
    long bits = set[word] >>> start;
    if ((start & 63) + length > 64) {
      bits |= set[word + 1] << -start;
    }
    return bits & (-1L >>> -length);
  }

  /** All seats, then those of each category, in the order of their spots. */
  private int[][] seatsByPreference() {
    IntArrayList[] seats = new IntArrayList[venue.categories().size() + 1];
    Arrays.setAll(seats, _ -> new IntArrayList());
    for (int spot = 0; spot < venue.spotCount(); spot++) {
      if (venue.objectAtSpot(spot).kind() == ObjectKind.SEAT) {
        seats[0].addInt(spot);
        seats[venue.objectAtSpot(spot).category() + 1].addInt(spot);
      }
    }
    return Arrays.stream(seats).map(IntArrayList::toIntArray).toArray(int[][]::new);
  }

  private Stretches stretchesOf(int[] seats) {
    int[] starts = new int[seats.length];
    int[] ends = new int[seats.length];
    int count = 0;
    for (int spot : seats) {
      if (count > 0 && ends[count - 1] == spot && areAdjacent(spot - 1, spot)) {
        ends[count - 1] = spot + 1;
      } else {
        starts[count] = spot;
        ends[count] = spot + 1;
        count++;
      }
    }
    return nearestStretchesFirst(starts, ends, count);
  }

  private boolean areAdjacent(int spot, int next) {
    return venue.runAt(spot) >= 0
        && venue.runAt(spot) == venue.runAt(next)
        && venue.objectAtSpot(spot).section() == venue.objectAtSpot(next).section();
  }

  private Stretches nearestStretchesFirst(int[] starts, int[] ends, int count) {
    long[] order = new long[count];
    for (int stretch = 0; stretch < count; stretch++) {
      int minDistance = Integer.MAX_VALUE;
      for (int spot = starts[stretch]; spot < ends[stretch]; spot++) {
        minDistance = Math.min(minDistance, venue.objectAtSpot(spot).distance());
      }
      order[stretch] = ((long) minDistance << 32) | stretch;
    }
    Arrays.sort(order);
    int[] table = new int[3 * count];
    for (int position = 0; position < count; position++) {
      int stretch = (int) order[position];
      table[3 * position] = starts[stretch];
      table[3 * position + 1] = ends[stretch];
      table[3 * position + 2] = (int) (order[position] >>> 32);
    }
    return new Stretches(table);
  }

  private int[] sortByDistance(int[] seats) {
    long[] order = new long[seats.length];
    Arrays.setAll(
        order,
        position ->
            ((long) venue.objectAtSpot(seats[position]).distance() << 32) | seats[position]);
    Arrays.sort(order);
    int[] nearestFirst = new int[seats.length];
    Arrays.setAll(nearestFirst, position -> (int) order[position]);
    return nearestFirst;
  }

  private int[][] groupBySection(int[] seats) {
    int[] sizes = new int[venue.sections().size()];
    for (int seat : seats) {
      sizes[venue.objectAtSpot(seat).section()]++;
    }
    int[][] sections = new int[sizes.length][];
    Arrays.setAll(sections, section -> sizes[section] == 0 ? NO_SEATS : new int[sizes[section]]);
    Arrays.fill(sizes, 0);
    for (int seat : seats) {
      int section = venue.objectAtSpot(seat).section();
      sections[section][sizes[section]++] = seat;
    }
    return sections;
  }

  /** Seats with consecutive spots in one run, one section and, for a category, that category. */
  public static final class Stretches {
    private final int[] table;

    private Stretches(int[] table) {
      this.table = table;
    }

    public int size() {
      return table.length / 3;
    }

    public int start(int stretch) {
      return table[3 * stretch];
    }

    /** One more than the last seat. */
    public int end(int stretch) {
      return table[3 * stretch + 1];
    }

    /** The distance of its nearest seat. */
    public int minDistance(int stretch) {
      return table[3 * stretch + 2];
    }
  }
}
