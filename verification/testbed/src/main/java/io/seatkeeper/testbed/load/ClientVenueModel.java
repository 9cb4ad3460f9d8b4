package io.seatkeeper.testbed.load;

import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The simulated buyers' model of a venue: its objects, which are adjacent, and how good they are.
 *
 * <p>Objects are numbered as in the map responses.
 */
final class ClientVenueModel {
  private final String[] labels;
  private final boolean[] areas;
  private final int[] capacities;
  private final int[] runStarts;
  private final int[] runEnds;
  private final int[] bestFirst;
  private final Map<String, Integer> objectByLabel = new HashMap<>();

  /**
   * A bookable object.
   *
   * @param area whether it is sold by quantity
   * @param capacity 1 unless it is an area
   * @param run its row, whose objects are adjacent in order; negative if it has no neighbours
   * @param distance to the focal point
   */
  record BookableObject(String label, boolean area, int capacity, int run, long distance) {}

  ClientVenueModel(List<BookableObject> things) {
    int count = things.size();
    labels = new String[count];
    areas = new boolean[count];
    capacities = new int[count];
    runStarts = new int[count];
    runEnds = new int[count];
    for (int object = 0; object < count; object++) {
      BookableObject thing = things.get(object);
      labels[object] = thing.label();
      areas[object] = thing.area();
      capacities[object] = thing.area() ? thing.capacity() : 1;
      boolean follows =
          object > 0 && thing.run() >= 0 && things.get(object - 1).run() == thing.run();
      runStarts[object] = follows ? runStarts[object - 1] : object;
      objectByLabel.put(thing.label(), object);
    }
    for (int object = count - 1; object >= 0; object--) {
      boolean last = object == count - 1 || runStarts[object + 1] != runStarts[object];
      runEnds[object] = last ? object + 1 : runEnds[object + 1];
    }
    bestFirst =
        IntStream.range(0, count)
            .filter(object -> !areas[object])
            .boxed()
            .sorted(Comparator.comparingLong(object -> things.get(object).distance()))
            .mapToInt(Integer::intValue)
            .toArray();
  }

  int objectCount() {
    return labels.length;
  }

  String label(int object) {
    return labels[object];
  }

  /** The object with a label, or -1. */
  int indexOf(String label) {
    return objectByLabel.getOrDefault(label, -1);
  }

  /** Whether an object is sold by quantity. */
  boolean isArea(int object) {
    return areas[object];
  }

  /** An area's capacity; 1 for everything else. */
  int capacity(int object) {
    return capacities[object];
  }

  /** Returns the first object of an object's row. */
  int runStart(int object) {
    return runStarts[object];
  }

  /** One more than the last object of its row. */
  int runEnd(int object) {
    return runEnds[object];
  }

  /** Everything but areas, the nearest to the show first. */
  int[] bestFirst() {
    return bestFirst.clone();
  }

  /** Returns the total capacity. */
  long totalCapacity() {
    return Arrays.stream(capacities).asLongStream().sum();
  }
}
