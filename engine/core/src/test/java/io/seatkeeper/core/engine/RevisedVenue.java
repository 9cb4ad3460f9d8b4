package io.seatkeeper.core.engine;

import static io.seatkeeper.core.engine.EngineFixture.object;
import static io.seatkeeper.core.engine.EngineFixture.seat;

import io.seatkeeper.core.chart.Category;
import io.seatkeeper.core.chart.ObjectKind;
import io.seatkeeper.core.chart.Section;
import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.chart.VenueBuilder;
import io.seatkeeper.core.chart.VenueObject;
import io.seatkeeper.core.chart.Zone;
import java.util.List;
import java.util.stream.IntStream;

/** The venue of {@link EngineFixture} as somebody has drawn it again. */
final class RevisedVenue {
  private int rowA = 6;
  private int rowB = 4;
  private int chairs = 4;
  private int area = 10;
  private boolean booth = true;
  private boolean back = true;

  RevisedVenue withRowA(int seats) {
    rowA = seats;
    return this;
  }

  RevisedVenue withoutRowA() {
    return withRowA(0);
  }

  RevisedVenue withoutRowB() {
    rowB = 0;
    return this;
  }

  RevisedVenue withoutBooth() {
    booth = false;
    return this;
  }

  RevisedVenue withChairs(int number) {
    chairs = number;
    return this;
  }

  /** Makes room for so many people in the area; it is gone without any. */
  RevisedVenue withArea(int people) {
    area = people;
    return this;
  }

  /** Everything is in the front category. */
  RevisedVenue withoutBack() {
    back = false;
    return this;
  }

  Venue venue() {
    VenueBuilder venueBuilder = new VenueBuilder("House");
    int front = venueBuilder.category(new Category("front", "Front", "", false));
    int rear = back ? venueBuilder.category(new Category("back", "Back", "", false)) : front;
    venueBuilder.zone(new Zone("inside", "Inside"));
    int stalls = venueBuilder.section(new Section("Stalls", "inside", ""));
    int floor = venueBuilder.section(new Section("Floor", "", ""));
    venueBuilder.addRun(row("A-", rowA, front, stalls));
    venueBuilder.addRun(row("B-", rowB, rear, stalls));
    venueBuilder.object(object("T", ObjectKind.TABLE, rear, floor, chairs));
    if (booth) {
      venueBuilder.object(object("X", ObjectKind.BOOTH, rear, floor, 1));
    }
    if (area > 0) {
      venueBuilder.object(object("GA", ObjectKind.AREA, rear, floor, area));
    }
    venueBuilder.object(new VenueObject("W-1", ObjectKind.SEAT, front, stalls, 0, 0, 5, true, 1));
    return venueBuilder.build();
  }

  private static List<VenueObject> row(String name, int seats, int category, int section) {
    return IntStream.rangeClosed(1, seats)
        .mapToObj(number -> seat(name + number, category, section, 10 * number))
        .toList();
  }
}
