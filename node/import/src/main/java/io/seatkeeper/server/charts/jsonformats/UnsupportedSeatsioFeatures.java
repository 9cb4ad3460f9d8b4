package io.seatkeeper.server.charts.jsonformats;

import io.seatkeeper.server.charts.details.ChartDetails;
import io.seatkeeper.server.charts.details.ChartDetails.Box;
import io.seatkeeper.server.charts.details.ChartDetails.Chair;
import io.seatkeeper.server.charts.details.ChartDetails.DrawnTable;
import io.seatkeeper.server.charts.details.ChartDetails.Storey;
import io.seatkeeper.server.charts.drawing.Drawing.Area;
import io.seatkeeper.server.charts.drawing.Drawing.Floor;
import io.seatkeeper.server.charts.drawing.Drawing.Part;
import io.seatkeeper.server.charts.drawing.Drawing.Row;
import io.seatkeeper.server.charts.drawing.Drawing.Seat;
import io.seatkeeper.server.charts.drawing.Drawing.Table;
import io.seatkeeper.server.charts.drawing.ImportErrors;
import io.seatkeeper.server.charts.drawing.SeatLabelParts;
import io.seatkeeper.server.sheets.values.ExampleCollector;
import java.io.IOException;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Reports the features of a Seats.io drawing that a venue cannot store, and collects those that
 * their API returns.
 */
final class UnsupportedSeatsioFeatures {
  /** Fields that may be true and say nothing to buyers. */
  private static final Set<String> EDITOR_FIELDS =
      Set.of(
          ("published categoryAccessible labelShown translucent foreground autoRadius smooth"
                  + " accessible disabledBySocialDistancingRules")
              .split(" ", -1));

  private static final Set<String> SEAT_MARKS =
      Set.of(
          "liftUpArmrests",
          "hearingImpaired",
          "semiAmbulatorySeat",
          "signLanguageInterpretation",
          "plusSize");

  private static final int MAX_LISTED = 30;

  private final DrawingCursor cursor;
  private final Map<String, Integer> marks = new LinkedHashMap<>();
  private final Map<String, Integer> things = new LinkedHashMap<>();
  private final IdentityHashMap<Seat, List<String>> seatMarks = new IdentityHashMap<>();
  private final IdentityHashMap<Area, Integer> minOccupancies = new IdentityHashMap<>();
  private final IdentityHashMap<Floor, Storey> storeys = new IdentityHashMap<>();
  private boolean hasPictures;

  UnsupportedSeatsioFeatures(DrawingCursor cursor) {
    this.cursor = cursor;
  }

  /** Records a place's unrecognised field. */
  void recordPlaceField(String field) {
    if (cursor.isTrue() && !EDITOR_FIELDS.contains(field)) {
      count(marks, field);
    }
  }

  /** The same for a seat, whose marks are added to a list. */
  void recordSeatField(String field, List<String> seatsMarks) {
    if (cursor.isTrue() && SEAT_MARKS.contains(field)) {
      seatsMarks.add(field);
    }
    recordPlaceField(field);
  }

  void recordSeatMarks(Seat seat, List<String> names) {
    if (!names.isEmpty()) {
      seatMarks.put(seat, names);
    }
  }

  void recordMinOccupancy(Area area, int minOccupancy) {
    minOccupancies.put(area, minOccupancy);
  }

  void recordFloor(Floor floor, String name, String displayName) {
    String floorName = name.isEmpty() ? Integer.toString(storeys.size() + 1) : name;
    storeys.put(
        floor,
        new Storey(
            floorName,
            displayName.isEmpty() ? floorName : displayName,
            new ArrayList<>(),
            new ArrayList<>()));
  }

  ChartDetails details(List<Floor> floors) {
    ChartDetails details =
        new ChartDetails(
            0, new ArrayList<>(), new TreeMap<>(), new ArrayList<>(), new ArrayList<>());
    for (Floor floor : floors) {
      Storey storey = storeys.get(floor);
      for (Part part : floor.parts()) {
        boolean byObject = storey != null && part.section().isEmpty();
        collectDetails(
            part, details, byObject ? Objects.requireNonNull(storey).objects()::add : _ -> {});
        if (storey != null && !byObject) {
          storey.sections().add(part.section());
        }
      }
      if (storey != null) {
        details.floors().add(storey);
      }
    }
    return details;
  }

  private void collectDetails(Part part, ChartDetails details, Consumer<String> labels) {
    BiFunction<String, Seat, String> seat =
        (parent, object) -> {
          String label = SeatLabelParts.join(parent, object.label());
          labels.accept(label);
          seatMarks
              .getOrDefault(object, List.of())
              .forEach(
                  mark -> details.marks().computeIfAbsent(mark, _ -> new ArrayList<>()).add(label));
          return label;
        };
    for (Row row : part.rows()) {
      String parent = SeatLabelParts.join(part.prefix(), row.label());
      for (Seat object : row.seats()) {
        var _ = seat.apply(parent, object);
      }
    }
    for (Table table : part.tables()) {
      String label = SeatLabelParts.join(part.prefix(), table.label());
      String category = table.categoryKey().isEmpty() ? part.categoryKey() : table.categoryKey();
      labels.accept(label);
      List<Chair> chairs = new ArrayList<>();
      table
          .chairs()
          .forEach(chair ->
              chairs.add(
                  new Chair(
                      seat.apply(label, chair),
                      chair.categoryKey().isEmpty() ? category : chair.categoryKey())));
      details.tables().add(new DrawnTable(label, category, chairs));
    }
    part.booths()
        .forEach(booth -> labels.accept(SeatLabelParts.join(part.prefix(), booth.label())));
    for (Area area : part.areas()) {
      String label = SeatLabelParts.join(part.prefix(), area.label());
      labels.accept(label);
      Integer min = minOccupancies.get(area);
      if (min != null) {
        details.boxes().add(new Box(label, min, (int) area.capacity()));
      }
    }
  }

  /** Records an unrecognised field of a floor or section. */
  void recordChartField(String field) throws IOException {
    if (field.equals("backgroundImage")) {
      readBackgroundImage();
    } else if (field.equals("imageObjects")) {
      cursor.readArray(() -> hasPictures = true);
    } else if (cursor.isArray()) {
      cursor.readArray(() -> count(things, field));
    }
  }

  private static void count(Map<String, Integer> counts, String field) {
    if (counts.size() < MAX_LISTED || counts.containsKey(field)) {
      counts.merge(field, 1, Integer::sum);
    }
  }

  private void readBackgroundImage() throws IOException {
    boolean[] isShown = {cursor.isObject()};
    if (isShown[0]) {
      cursor.readObject(field -> {
        if (field.equals("showOnRenderedCharts")) {
          isShown[0] = cursor.flag();
        }
      });
    }
    hasPictures |= isShown[0];
  }

  void report(ImportErrors errors) {
    if (!minOccupancies.isEmpty()) {
      errors.addNote(
          "Areas with variable occupancy are sold whole, to one party and at one price.");
    }
    if (hasPictures) {
      errors.addNote("Pictures were left out: the map shows what is for sale, shapes and texts.");
    }
    report(errors, "Buyers do not see these seat markings", marks);
    report(errors, "These elements of the drawing were left out", things);
  }

  private static void report(ImportErrors errors, String subject, Map<String, Integer> counts) {
    if (!counts.isEmpty()) {
      errors.addNote(
          counts.entrySet().stream()
              .map(count ->
                  ExampleCollector.truncate(count.getKey()) + " (" + count.getValue() + ")")
              .collect(Collectors.joining(", ", subject + ": ", ".")));
    }
  }
}
