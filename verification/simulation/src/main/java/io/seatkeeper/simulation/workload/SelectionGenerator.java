package io.seatkeeper.simulation.workload;

import io.seatkeeper.core.chart.ObjectKind;
import io.seatkeeper.core.chart.VenueObject;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.state.EventView;
import java.util.ArrayList;
import java.util.List;

/** Generates object selections: most let a command succeed, and many make it narrowly fail. */
final class SelectionGenerator {
  private final SeededRandom random;

  SelectionGenerator(SeededRandom random) {
    this.random = random;
  }

  /** Up to five objects of one event, most of which are {@code wanted}. */
  Selection generate(EventView event, ObjectOwners.ObjectFilter wanted) {
    int objectCount = event.venue().objectCount();
    int[] candidates = new int[objectCount];
    int matches = 0;
    for (int object = 0; object < objectCount; object++) {
      if (wanted.test(event, object)) {
        candidates[matches++] = object;
      }
    }
    int count = random.chance(50) ? 1 : random.between(2, 5);
    List<Integer> objects = new ArrayList<>();
    for (int pick = 0; pick < count; pick++) {
      boolean any = matches == 0 || random.chance(6);
      int object = any ? random.nextIndex(objectCount) : candidates[random.nextIndex(matches)];
      if (!objects.contains(object)) {
        objects.add(object);
      }
    }
    return random.chance(4) ? malformedSelection(event, objects) : withQuantities(event, objects);
  }

  private Selection withQuantities(EventView event, List<Integer> objects) {
    int[] quantities = new int[objects.size()];
    for (int position = 0; position < quantities.length; position++) {
      quantities[position] = quantity(event.venue().object(objects.get(position)));
    }
    return Selection.withQuantities(event.event(), indexes(objects), quantities);
  }

  private int quantity(VenueObject object) {
    if (object.kind() != ObjectKind.AREA) {
      return 1;
    }
    int capacity = Math.max(1, object.capacity());
    return random.chance(80)
        ? random.between(1, Math.min(4, capacity))
        : random.between(1, capacity + 1);
  }

  private Selection malformedSelection(EventView event, List<Integer> objects) {
    int size = event.venue().objectCount();
    return switch (random.between(1, 6)) {
      case 1 -> {
        objects.add(random.oneOf(-1, size, size + 7, Integer.MAX_VALUE, Integer.MIN_VALUE));
        yield Selection.of(event.event(), indexes(objects));
      }
      case 2 -> {
        objects.add(objects.getFirst());
        yield Selection.of(event.event(), indexes(objects));
      }
      case 3 -> {
        int[] quantities = new int[objects.size()];
        for (int position = 0; position < quantities.length; position++) {
          quantities[position] = random.oneOf(0, -1, 1, 2, Integer.MAX_VALUE, Integer.MIN_VALUE);
        }
        yield Selection.withQuantities(event.event(), indexes(objects), quantities);
      }
      case 4 -> {
        while (objects.size() <= 100) {
          objects.add(random.between(0, size - 1));
        }
        yield Selection.of(event.event(), indexes(objects));
      }
      case 5 -> Selection.of(event.event());
      default -> Selection.of(random.oneOf(0, -1, event.event() + 50, 1), indexes(objects));
    };
  }

  private static int[] indexes(List<Integer> objects) {
    return objects.stream().mapToInt(Integer::intValue).toArray();
  }
}
