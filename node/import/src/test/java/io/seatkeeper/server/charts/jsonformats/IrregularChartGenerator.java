package io.seatkeeper.server.charts.jsonformats;

import io.seatkeeper.server.charts.drawing.Drawing.Position;
import java.util.List;
import java.util.Random;

/** Draws a small venue with odd names, marks and shapes in Seats.io's format, from a seed. */
final class IrregularChartGenerator {
  private static final List<String> BEGINNINGS =
      List.of(
          "", "A", "A-", "-", "1-", "Ä ", "🎭", "\"", "\\", "?", "--", "Row 1 - ", "<b>", "S1-");

  private static final List<String> ZONES = List.of("east", "west", "north");

  private final Random random;
  private final SeatsioDrawingWriter json = new SeatsioDrawingWriter();
  private int named;

  private IrregularChartGenerator(Random random) {
    this.random = random;
  }

  static byte[] draw(long seed) {
    return new IrregularChartGenerator(new Random(seed)).draw();
  }

  private byte[] draw() {
    json.object(() -> {
      json.field("name", name());
      json.objectField(
          "categories",
          () ->
              json.list(
                  "list",
                  () -> {
                    category("1", "One", false);
                    category("two", "", true);
                  }));
      json.objectField("zones", () -> json.list("list", this::zones));
      json.list("subChartFloors", this::floors);
    });
    return json.bytes();
  }

  private void category(String key, String label, boolean accessible) {
    json.object(() -> {
      json.field("key", key);
      json.field("label", label);
      json.field("color", "#3d7de0");
      json.field("accessible", accessible);
    });
  }

  private void zones() {
    for (String key : ZONES) {
      json.object(() -> {
        json.field("key", key);
        json.field("label", name());
        if (random.nextBoolean()) {
          json.point("focalPoint", at(900));
        }
      });
    }
  }

  /** A zone lies on one floor: on several, each would measure it from another point of the map. */
  private void floors() {
    for (int floor = random.nextInt(3); floor >= 0; floor--) {
      String zone = random.nextBoolean() ? ZONES.get(floor) : "";
      json.object(() -> {
        if (random.nextBoolean()) {
          json.point("focalPoint", at(900));
        }
        things();
        json.list("sections", () -> sections(zone));
        json.list("shapes", this::shapes);
      });
    }
  }

  private void sections(String zone) {
    for (int section = random.nextInt(3); section > 0; section--) {
      json.object(() -> {
        json.field("label", name());
        json.field("displayLabel", sometimes());
        json.field("zone", zone);
        json.field("entrance", sometimes());
        json.field("categoryKey", "1");
        json.point("topLeft", at(500));
        json.objectField("subChart", this::things);
      });
    }
  }

  private void things() {
    json.list("rows", () -> repeat(4, () -> row(9)));
    json.list(
        "tables",
        () ->
            repeat(
                3,
                () -> {
                  outlined();
                  json.field("bookAsAWhole", random.nextBoolean());
                  json.list("seats", () -> seats(1 + random.nextInt(8)));
                }));
    json.list("booths", () -> repeat(2, this::outlined));
    json.list(
        "generalAdmissionAreas",
        () ->
            repeat(
                2,
                () -> {
                  outlined();
                  json.field("bookAsAWhole", random.nextBoolean());
                  json.field("capacity", 1 + random.nextInt(90));
                }));
  }

  private void repeat(int max, SeatsioDrawingWriter.Content content) {
    for (int times = random.nextInt(max); times > 0; times--) {
      json.object(content);
    }
  }

  private void row(int max) {
    json.field("label", name());
    json.field("displayLabel", sometimes());
    json.list("seats", () -> seats(random.nextInt(max)));
  }

  private void seats(int count) {
    double x = random.nextInt(1000);
    int y = random.nextInt(1000);
    for (int seat = 0; seat < count; seat++) {
      x += random.nextInt(4) == 0 ? 10 + random.nextInt(50) : 20.3;
      Position at = new Position(x, y + random.nextInt(3));
      json.object(() -> {
        json.field("label", name());
        json.field("displayLabel", sometimes());
        json.field("categoryKey", "1");
        json.field("x", at.x());
        json.field("y", at.y());
        json.field("accessible", random.nextInt(5) == 0);
        json.field("companionSeat", random.nextInt(5) == 0);
      });
    }
  }

  private void outlined() {
    json.field("label", name());
    json.field("displayLabel", sometimes());
    json.field("categoryKey", random.nextBoolean() ? "1" : "two");
    json.field("accessible", random.nextInt(4) == 0);
    reach();
  }

  private void reach() {
    json.point("center", at(1000));
    json.field("rotationAngle", random.nextBoolean() ? 0 : random.nextInt(360));
    switch (random.nextInt(4)) {
      case 0 -> {
        json.field("width", 10 + random.nextInt(90));
        json.field("height", 10 + random.nextInt(90));
      }
      case 1 -> {
        json.field("radius1", 10 + random.nextInt(90));
        json.field("radius2", 10 + random.nextInt(90));
      }
      case 2 -> json.points("points", List.of(at(1000), at(1000), at(1000), at(1000)));
      default -> {}
    }
  }

  private void shapes() {
    repeat(
        4,
        () -> {
          json.field("text", sometimes());
          reach();
        });
  }

  private Position at(int max) {
    return new Position(random.nextInt(max * 10) / 10.0, random.nextInt(max * 10) / 10.0);
  }

  private String sometimes() {
    return random.nextInt(4) == 0 ? name() : "";
  }

  private String name() {
    return BEGINNINGS.get(random.nextInt(BEGINNINGS.size())) + ++named;
  }
}
