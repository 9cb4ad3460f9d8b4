package io.seatkeeper.simulation.workload;

import io.seatkeeper.core.chart.ObjectKind;
import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.chart.VenueBuilder;
import io.seatkeeper.core.chart.VenueObject;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Generates realistic chart edits: places are added, removed, moved, renamed and resized. */
final class ChartEditGenerator {
  private final SeededRandom random;
  private final Venue before;
  private final VenueBuilder venue;
  private final Set<String> labels = new HashSet<>();
  private int objectCount;

  private ChartEditGenerator(SeededRandom random, Venue before) {
    this.random = random;
    this.before = before;
    this.venue = new VenueBuilder(before.name());
    for (int object = 0; object < before.objectCount(); object++) {
      labels.add(before.object(object).label());
    }
  }

  /** Returns an edited copy of a venue, with at least one object. */
  static Venue editVenue(SeededRandom random, Venue before) {
    return new ChartEditGenerator(random, before).generate();
  }

  private Venue generate() {
    before.categories().forEach(venue::category);
    before.zones().forEach(venue::zone);
    before.sections().forEach(venue::section);
    int percent = random.chance(60) ? 3 : 15;
    for (int spot = 0; spot < before.spotCount(); ) {
      int run = before.runAt(spot);
      int end = run < 0 ? spot + 1 : before.runEnd(run);
      if (!random.chance(percent)) {
        copyWithEdits(spot, end, run >= 0, percent);
      }
      spot = end;
    }
    if (objectCount == 0 || random.chance(30)) {
      List<VenueObject> row = new ArrayList<>();
      for (int seat = random.between(1, 4); seat > 0; seat--) {
        row.add(newSeat(before.objectAtSpot(0)));
      }
      add(row, true);
    }
    return venue.build();
  }

  private void copyWithEdits(int start, int end, boolean row, int percent) {
    List<VenueObject> objects = new ArrayList<>();
    for (int spot = start; spot < end; spot++) {
      VenueObject object = before.objectAtSpot(spot);
      if (!random.chance(percent)) {
        objects.add(editObject(object, percent));
      }
      if (row && random.chance(percent)) {
        objects.add(newSeat(object));
      }
    }
    if (random.chance(percent)) {
      Collections.reverse(objects);
    }
    add(objects, row);
  }

  private void add(List<VenueObject> objects, boolean row) {
    objectCount += objects.size();
    if (row) {
      venue.addRun(objects);
    } else {
      objects.forEach(venue::object);
    }
  }

  private VenueObject editObject(VenueObject object, int percent) {
    boolean several = object.kind() == ObjectKind.TABLE || object.kind() == ObjectKind.AREA;
    int capacity =
        several && random.chance(5 * percent)
            ? random.between(1, 2 * object.capacity())
            : object.capacity();
    return new VenueObject(
        random.chance(percent) ? freshLabel() : object.label(),
        object.kind(),
        random.chance(percent) ? random.nextIndex(before.categories().size()) : object.category(),
        object.section(),
        random.chance(percent) ? object.x() + random.between(1, 9) : object.x(),
        object.y(),
        object.distance(),
        object.accessible(),
        capacity,
        "",
        object.companion(),
        object.restrictedView());
  }

  private VenueObject newSeat(VenueObject neighbour) {
    return new VenueObject(
        freshLabel(),
        ObjectKind.SEAT,
        neighbour.category(),
        neighbour.section(),
        random.between(-5000, -1),
        neighbour.y(),
        neighbour.distance() + random.between(0, 3),
        false,
        1);
  }

  private String freshLabel() {
    String label = "N" + random.between(1, 99);
    while (!labels.add(label)) {
      label += "+";
    }
    return label;
  }
}
