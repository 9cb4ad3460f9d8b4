package io.seatkeeper.simulation.workload;

import io.seatkeeper.core.chart.Category;
import io.seatkeeper.core.chart.ObjectKind;
import io.seatkeeper.core.chart.Section;
import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.chart.VenueBuilder;
import io.seatkeeper.core.chart.VenueObject;
import io.seatkeeper.core.chart.Zone;
import java.util.ArrayList;
import java.util.List;

/**
 * Generates small venues with every feature: rows split by aisles, tables sold whole or by the
 * seat, booths, areas, sections, zones, accessible places, companion seats, restricted views, and
 * many equal distances.
 */
final class VenueGenerator {
  /** The last row may be two runs of nine, begun when one object was missing. */
  static final int MAX_ABOVE = 17;

  private final SeededRandom random;
  private final VenueBuilder venue;
  private final int objects;
  private final boolean newest;
  private int categories;
  private int sections;
  private int objectCount;
  private int rows;

  private VenueGenerator(SeededRandom random, String name, int objects, boolean newest) {
    this.random = random;
    this.objects = objects;
    this.newest = newest;
    this.venue = new VenueBuilder(name);
  }

  /**
   * A venue with about {@code objects} objects, never more than {@link #MAX_ABOVE} above.
   *
   * @param newest whether the seat after a wheelchair place in a row is a companion's, and some
   *     seats have a restricted view
   */
  static Venue generate(SeededRandom random, String name, int objects, boolean newest) {
    return new VenueGenerator(random, name, objects, newest).generate();
  }

  /** A venue that has too much of one thing. */
  static Venue tooLarge(SeededRandom random) {
    VenueGenerator generator = new VenueGenerator(random, "Too large", 0, false);
    generator.categories = 1;
    generator.sections = 1;
    int kind = random.between(1, 3);
    for (int category = 0; category < (kind == 1 ? 257 : 1); category++) {
      generator.venue.category(new Category("cat" + category, "", "", false));
    }
    for (int section = 0; section < (kind == 2 ? 4097 : 1); section++) {
      generator.venue.section(new Section("section" + section, "", ""));
    }
    generator.add("GA", ObjectKind.AREA, 0, 0, kind == 3 ? 100_000_001 : 1);
    return generator.venue.build();
  }

  private Venue generate() {
    categories = random.between(1, 4);
    for (int category = 0; category < categories; category++) {
      boolean accessible = category > 0 && random.chance(20);
      venue.category(new Category("cat" + category, "Category " + category, "", accessible));
    }
    int zones = random.between(0, 2);
    for (int zone = 0; zone < zones; zone++) {
      venue.zone(new Zone("zone" + zone, "Zone " + zone));
    }
    sections = random.between(1, 4);
    for (int section = 0; section < sections; section++) {
      String zone = zones > 0 && random.chance(70) ? "zone" + random.between(0, zones - 1) : "";
      venue.section(new Section(section == 0 ? "" : "section" + section, zone, ""));
    }
    while (objectCount < objects) {
      addRandomObjects();
    }
    return venue.build();
  }

  private void addRandomObjects() {
    int category = random.between(0, categories - 1);
    int section = random.between(0, sections - 1);
    int kind = random.between(1, 100);
    if (kind <= 65) {
      addRow(category, section);
    } else if (kind <= 75) {
      addChairs(category, section);
    } else if (kind <= 83) {
      add("T" + objectCount, ObjectKind.TABLE, category, section, random.between(1, 8));
    } else if (kind <= 90) {
      add("B" + objectCount, ObjectKind.BOOTH, category, section, 1);
    } else {
      add("GA" + objectCount, ObjectKind.AREA, category, section, random.between(1, 30));
    }
  }

  /** A row: one run, or several with aisles between, sometimes of mixed categories or sections. */
  private void addRow(int category, int section) {
    rows++;
    int runs = random.chance(70) ? 1 : 2;
    boolean mixed = random.chance(15);
    boolean across = random.chance(10);
    int y = rows * 10;
    for (int run = 0; run < runs; run++) {
      List<VenueObject> seats = new ArrayList<>();
      int length = random.between(1, 9);
      int minDistance = random.between(0, 12);
      for (int seat = 0; seat < length; seat++) {
        seats.add(
            new VenueObject(
                "R" + rows + "-" + ++objectCount,
                ObjectKind.SEAT,
                mixed ? random.between(0, categories - 1) : category,
                across ? random.between(0, sections - 1) : section,
                objectCount * 10,
                y,
                minDistance + Math.abs(seat - length / 2) * random.between(0, 2),
                random.chance(10),
                1,
                "",
                newest && seat > 0 && seats.getLast().accessible(),
                newest && objectCount % 7 == 0));
      }
      venue.addRun(seats);
    }
  }

  private void addChairs(int category, int section) {
    int chairs = random.between(2, 5);
    int table = objectCount;
    for (int chair = 1; chair <= chairs; chair++) {
      add("T" + table + "-" + chair, ObjectKind.SEAT, category, section, 1);
    }
  }

  private void add(String label, ObjectKind kind, int category, int section, int capacity) {
    objectCount++;
    venue.object(
        new VenueObject(
            label,
            kind,
            category,
            section,
            objectCount * 10,
            0,
            random.between(0, 15),
            random.chance(10),
            capacity));
  }
}
