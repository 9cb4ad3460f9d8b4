package io.seatkeeper.server.charts.demo;

import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.server.charts.drawing.Drawing.Position;
import io.seatkeeper.server.charts.drawing.ImportError;
import io.seatkeeper.server.charts.drawing.ImportResult.Failure;
import io.seatkeeper.server.charts.drawing.ImportResult.Success;
import io.seatkeeper.server.charts.jsonformats.DrawingImporter;
import io.seatkeeper.server.charts.jsonformats.SeatsioDrawingWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;

/**
 * Generates the bundled arena with a capacity of 20,000: a stage, a standing and seated floor,
 * terraces with tables, two tiers with a ring of boxes between them, and wheelchair spaces.
 *
 * <p>One drawing unit is five centimetres.
 */
public final class DemoArena {
  private static final double SEAT_PITCH = 10;
  private static final double ROW_PITCH = 14;
  private static final double AISLE = 22;

  private static final String PREMIUM = "premium";
  private static final String STANDING = "standing";
  private static final String LOWER = "lower";
  private static final String UPPER = "upper";
  private static final String BOX = "box";

  private static final int LOWER_ROWS = 20;
  private static final int PREMIUM_ROWS = 7;
  private static final double LOWER_DEPTH = 24;
  private static final double PLATFORM_DEPTH = LOWER_DEPTH + LOWER_ROWS * ROW_PITCH + 6;
  private static final double BOX_DEPTH = PLATFORM_DEPTH + 38;
  private static final int UPPER_ROWS = 20;
  private static final double UPPER_DEPTH = BOX_DEPTH + 50;

  private final SeatsioDrawingWriter out = new SeatsioDrawingWriter();

  private DemoArena() {}

  /** The arena as a drawing in Seats.io's format, as somebody would upload it. */
  public static byte[] drawing() {
    DemoArena arena = new DemoArena();
    arena.write();
    return arena.out.bytes();
  }

  /** The arena as a venue, read from its drawing. */
  public static Venue venue() {
    return switch (DrawingImporter.read(drawing())) {
      case Success success -> success.venue();
      case Failure(List<ImportError> faults, _) ->
          throw new IllegalStateException("the bundled arena has import errors: " + faults);
    };
  }

  private void write() {
    out.object(() -> {
      out.field("name", "Lantern Arena");
      out.field("venueType", "ZONES");
      out.objectField("categories", () -> out.list("list", this::writeCategories));
      out.objectField("zones", () -> out.list("list", this::writeZones));
      out.objectField("subChart", this::writeSubChart);
    });
  }

  private void writeCategories() {
    writeCategory(PREMIUM, "Premium", "#f5b84c");
    writeCategory(STANDING, "Standing", "#f0718a");
    writeCategory(LOWER, "Lower tier", "#3fb6c9");
    writeCategory(UPPER, "Upper tier", "#7c86f0");
    writeCategory(BOX, "Boxes & terrace", "#58c48d");
  }

  private void writeCategory(String key, String label, String color) {
    out.object(() -> {
      out.field("key", key);
      out.field("label", label);
      out.field("color", color);
      out.field("accessible", false);
    });
  }

  private void writeZones() {
    writeZone("floor", "Floor");
    writeZone("lower", "Lower tier");
    writeZone("upper", "Upper tier");
  }

  private void writeZone(String key, String label) {
    out.object(() -> {
      out.field("key", key);
      out.field("label", label);
    });
  }

  private void writeSubChart() {
    out.point("focalPoint", new Position(0, -60));
    out.list("shapes", this::writeStage);
    out.list("generalAdmissionAreas", this::writeStandingAreas);
    out.list(
        "sections",
        () -> {
          writeFloorSeats();
          writeTerrace("Terrace L", -1);
          writeTerrace("Terrace R", 1);
          writeLowerTier();
          writeBoxes();
          writeUpperTier();
        });
  }

  private void writeStage() {
    writeRectangle("STAGE", new Position(0, -160), 640, 200);
    writeRectangle("", new Position(0, 30), 60, 180);
    writeRectangle("", new Position(0, 140), 150, 60);
    writeRectangle("SOUND", new Position(0, 545), 110, 40);
  }

  private void writeRectangle(String label, Position center, double width, double height) {
    out.object(() -> {
      out.field("label", label);
      out.point("center", center);
      out.field("width", width);
      out.field("height", height);
    });
  }

  private void writeStandingAreas() {
    writeArea("Golden Circle Left", PREMIUM, 500, goldenCircle(-1));
    writeArea("Golden Circle Right", PREMIUM, 500, goldenCircle(1));
    writeArea("Standing", STANDING, 2_616, standingFloor());
  }

  /** The floor on one side of the catwalk, {@code side} -1 or 1. */
  private static List<Position> goldenCircle(int side) {
    return List.of(
        new Position(side * 44, -46),
        new Position(side * 380, -46),
        new Position(side * 380, 90),
        new Position(side * 300, 190),
        new Position(side * 8, 226),
        new Position(side * 8, 184),
        new Position(side * 90, 184),
        new Position(side * 90, 96),
        new Position(side * 44, 96));
  }

  private static List<Position> standingFloor() {
    return List.of(
        new Position(-510, -46),
        new Position(-400, -46),
        new Position(-400, 98),
        new Position(-312, 206),
        new Position(0, 244),
        new Position(312, 206),
        new Position(400, 98),
        new Position(400, -46),
        new Position(510, -46),
        new Position(510, 500),
        new Position(430, 555),
        new Position(70, 555),
        new Position(70, 512),
        new Position(-70, 512),
        new Position(-70, 555),
        new Position(-430, 555),
        new Position(-510, 500));
  }

  private void writeArea(String label, String category, int capacity, List<Position> points) {
    out.object(() -> {
      out.field("label", label);
      out.field("categoryKey", category);
      out.field("capacity", capacity);
      out.points("points", points);
    });
  }

  /** Three blocks of seats on the floor, their rows bent towards the stage. */
  private void writeFloorSeats() {
    int width = 24;
    for (int block = 0; block < 3; block++) {
      double middle = (block - 1) * (width * SEAT_PITCH + 24);
      writeSection(
          "F" + (block + 1),
          "floor",
          PREMIUM,
          "rows",
          () -> {
            for (int row = 0; row < 16; row++) {
              double y = 630 + row * ROW_PITCH;
              writeRow(
                  row,
                  width,
                  "",
                  seat -> {
                    double x = middle + (seat - (width - 1) / 2.0) * SEAT_PITCH;
                    return new Position(x, y - x * x / 4_000);
                  });
            }
          });
    }
  }

  /** Tables of four chairs beside the stage, sold by the chair; {@code side} is -1 or 1. */
  private void writeTerrace(String label, int side) {
    writeSection(
        label,
        "floor",
        BOX,
        "tables",
        () -> {
          for (int table = 0; table < 12; table++) {
            Position center =
                new Position(side * (400 + table % 4 * 52), -240 + Math.floorDiv(table, 4) * 56);
            writeTable(table + 1, false, center, 4);
          }
        });
  }

  private void writeLowerTier() {
    List<DemoArenaBlock> blocks = DemoArenaBowl.blocks(4, 3, 3);
    for (int number = 0; number < blocks.size(); number++) {
      DemoArenaBlock block = blocks.get(number);
      writeSection(
          String.valueOf(101 + number),
          "lower",
          LOWER,
          "rows",
          () -> {
            for (int row = 0; row < LOWER_ROWS; row++) {
              writeBowlRow(
                  block, row, LOWER_DEPTH + row * ROW_PITCH, row < PREMIUM_ROWS ? PREMIUM : "");
            }
            writeWheelchairRow(block);
          });
    }
  }

  /** Places for wheelchairs behind a block, each with one for a companion beside it. */
  private void writeWheelchairRow(DemoArenaBlock block) {
    int pairs = (int) (block.rowLength(PLATFORM_DEPTH) / (4 * SEAT_PITCH));
    int seats = 2 * pairs;
    out.object(() -> {
      out.field("label", "W");
      out.list(
          "seats",
          () -> {
            for (int seat = 0; seat < seats; seat++) {
              double offset = (seat - (seats - 1) / 2.0) * SEAT_PITCH * 1.8;
              Position at = block.point(-offset, PLATFORM_DEPTH);
              String mark = seat % 2 == 0 ? "accessible" : "companionSeat";
              out.seat(String.valueOf(seat + 1), "", at, mark);
            }
          });
    });
  }

  private void writeUpperTier() {
    List<DemoArenaBlock> blocks = DemoArenaBowl.blocks(5, 5, 3);
    for (int number = 0; number < blocks.size(); number++) {
      DemoArenaBlock block = blocks.get(number);
      writeSection(
          String.valueOf(201 + number),
          "upper",
          UPPER,
          "rows",
          () -> {
            for (int row = 0; row < UPPER_ROWS; row++) {
              writeBowlRow(block, row, UPPER_DEPTH + row * ROW_PITCH, "");
            }
          });
    }
  }

  /** The ring between the tiers: tables sold whole around, booths at the two ends. */
  private void writeBoxes() {
    List<Position> places = new ArrayList<>();
    for (DemoArenaBlock block : DemoArenaBowl.blocks(4, 1, 1)) {
      double length = block.rowLength(BOX_DEPTH);
      int boxes = (int) (length / 48);
      for (int box = 0; box < boxes; box++) {
        places.add(block.point(-((box + 0.5) / boxes - 0.5) * length, BOX_DEPTH));
      }
    }
    int booths = 6;
    writeSection(
        "Box",
        "lower",
        BOX,
        "tables",
        () -> {
          for (int box = booths; box < places.size() - booths; box++) {
            writeTable(box + 1, true, places.get(box), 6);
          }
        });
    writeSection(
        "Booth",
        "lower",
        BOX,
        "booths",
        () -> {
          for (int box = 0; box < places.size(); box++) {
            if (box < booths || box >= places.size() - booths) {
              writeBooth(box + 1, places.get(box));
            }
          }
        });
  }

  private void writeBooth(int number, Position center) {
    out.object(() -> {
      out.field("label", String.valueOf(number));
      out.point("center", center);
      out.field("width", 32);
      out.field("height", 32);
    });
  }

  private void writeTable(int number, boolean whole, Position center, int chairs) {
    out.object(() -> {
      out.field("label", String.valueOf(number));
      out.field("bookAsAWhole", whole);
      out.point("center", center);
      out.field("radius", whole ? 16 : 10);
      out.list(
          "seats",
          () -> {
            for (int chair = 0; chair < chairs; chair++) {
              double angle = 2 * Math.PI * (chair + 0.5) / chairs;
              Position at = center.plus(new Position(16 * Math.cos(angle), 16 * Math.sin(angle)));
              out.seat(String.valueOf(chair + 1), "", at);
            }
          });
    });
  }

  private void writeSection(
      String label,
      String zone,
      String category,
      String list,
      SeatsioDrawingWriter.Content content) {
    out.object(() -> {
      out.field("label", label);
      out.field("zone", zone);
      out.field("entrance", "Gate " + (zone.equals("floor") ? "A" : label.substring(0, 1)));
      out.field("categoryKey", category);
      out.objectField("subChart", () -> out.list(list, content));
    });
  }

  /** The function maps a seat's index in its row, from 0, to its position. */
  private void writeRow(int row, int seats, String category, IntFunction<Position> place) {
    out.object(() -> {
      out.field("label", String.valueOf((char) ('A' + row)));
      out.list(
          "seats",
          () -> {
            for (int seat = 0; seat < seats; seat++) {
              out.seat(String.valueOf(seat + 1), category, place.apply(seat));
            }
          });
    });
  }

  /** A row of the bowl, numbered from the left as one faces the stage. */
  private void writeBowlRow(DemoArenaBlock block, int row, double depth, String category) {
    int seats = 1 + (int) ((block.rowLength(depth) - AISLE) / SEAT_PITCH);
    writeRow(
        row, seats, category, seat -> block.point(-(seat - (seats - 1) / 2.0) * SEAT_PITCH, depth));
  }
}
