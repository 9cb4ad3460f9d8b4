package io.seatkeeper.server.charts.jsonformats;

import io.seatkeeper.server.charts.drawing.Drawing;
import io.seatkeeper.server.charts.drawing.Drawing.DrawnCategory;
import io.seatkeeper.server.charts.drawing.Drawing.DrawnZone;
import io.seatkeeper.server.charts.drawing.Drawing.Floor;
import io.seatkeeper.server.charts.drawing.Drawing.Part;
import io.seatkeeper.server.charts.drawing.Drawing.Position;
import io.seatkeeper.server.charts.drawing.ImportError;
import io.seatkeeper.server.charts.drawing.ImportErrors;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads a drawing in Seatkeeper's own format, which {@code drawing.schema.json} describes. */
final class NativeDrawingReader {
  /** The field that identifies the format and holds its version. */
  static final String VERSION_FIELD = "seatkeeperDrawing";

  static final int VERSION = 1;

  private final DrawingCursor cursor;
  private final ImportErrors errors;
  private final List<DrawnCategory> categories = new ArrayList<>();
  private final List<DrawnZone> zones = new ArrayList<>();
  private final List<Floor> floors = new ArrayList<>();
  private String name = "";
  private boolean knowsVersion;

  NativeDrawingReader(DrawingCursor cursor, ImportErrors errors) {
    this.cursor = cursor;
    this.errors = errors;
  }

  Drawing read() throws IOException {
    Set<String> fields = new HashSet<>();
    cursor.readObject(field -> {
      fields.add(field);
      switch (field) {
        case VERSION_FIELD -> readVersion();
        case "name" -> name = cursor.text();
        case "categories" -> cursor.readArray(() -> categories.add(category()));
        case "zones" -> cursor.readArray(() -> zones.add(zone()));
        case "floors" -> cursor.readArray(() -> floors.add(floor()));
        default -> {}
      }
    });
    for (String requiredField : List.of("name", "categories", "floors")) {
      requireField(fields.contains(requiredField), "", requiredField, "The drawing");
    }
    return new Drawing(name, categories, zones, joinSections(floors));
  }

  boolean knowsVersion() {
    return knowsVersion;
  }

  private void readVersion() throws IOException {
    knowsVersion = cursor.number() == VERSION;
    if (!knowsVersion) {
      cursor.reportError(
          ImportError.Code.UNKNOWN_FORMAT,
          "The drawing uses version "
              + cursor.text()
              + " of the format, but this Seatkeeper reads version "
              + VERSION
              + ": upgrade Seatkeeper, or save the drawing with this one.");
    }
  }

  private DrawnCategory category() throws IOException {
    var fields =
        new Object() {
          String key = "";
          String name = "";
          String color = "";
          boolean named;
          boolean wheelchair;
        };
    String place = cursor.jsonPath();
    cursor.readObject(field -> {
      switch (field) {
        case "key" -> fields.key = cursor.text();
        case "name" -> {
          fields.named = !cursor.isNull();
          fields.name = cursor.text();
        }
        case "color" -> fields.color = cursor.truncatedText();
        case "wheelchair" -> fields.wheelchair = cursor.flag();
        default -> {}
      }
    });
    requireField(fields.named, place, "name", "This category");
    return new DrawnCategory(place, fields.key, fields.name, fields.color, fields.wheelchair);
  }

  private DrawnZone zone() throws IOException {
    var fields =
        new Object() {
          String key = "";
          String name = "";
          @Nullable Position focus;
        };
    String place = cursor.jsonPath();
    cursor.readObject(field -> {
      switch (field) {
        case "key" -> fields.key = cursor.text();
        case "name" -> fields.name = cursor.text();
        case "focus" -> fields.focus = readFocalPoint();
        default -> {}
      }
    });
    return new DrawnZone(place, fields.key, fields.name, fields.focus);
  }

  private Floor floor() throws IOException {
    var fields =
        new Object() {
          @Nullable Position focus;
          boolean filled;
        };
    FloorContent content = new FloorContent();
    String place = cursor.jsonPath();
    cursor.readObject(field -> {
      switch (field) {
        case "focus" -> fields.focus = readFocalPoint();
        case "things" -> {
          fields.filled = !cursor.isNull();
          cursor.readArray(() -> new DrawingObjectReader(cursor, errors).readInto(content));
        }
        default -> {}
      }
    });
    requireField(fields.filled, place, "things", "This floor");
    Position focus = fields.focus == null ? content.defaultFocalPoint() : fields.focus;
    return new Floor(place, focus, content.parts(), content.scenery());
  }

  /** Returns null for a missing point, and for an invalid one, which is reported. */
  private @Nullable Position readFocalPoint() throws IOException {
    if (cursor.isNull()) {
      return null;
    }
    String place = cursor.jsonPath();
    Position focus = cursor.position();
    if (focus.isDrawable()) {
      return focus;
    }
    errors.add(
        place,
        "",
        ImportError.Code.BAD_POSITION,
        "The focus has no usable position: give it an x and a y, or leave it out.");
    return null;
  }

  private void requireField(boolean present, String place, String field, String subject) {
    if (!present) {
      errors.add(
          place,
          "",
          ImportError.Code.MISSING_FIELD,
          subject + " has no " + field + ": add the field \"" + field + "\".");
    }
  }

  /** Elements that name the same section share its properties. */
  private static List<Floor> joinSections(List<Floor> floors) {
    Map<String, Part> bySection = new HashMap<>();
    for (Floor floor : floors) {
      for (Part part : floor.parts()) {
        bySection.merge(part.section(), part, NativeDrawingReader::fillMissingFields);
      }
    }
    return floors.stream()
        .map(floor ->
            new Floor(
                floor.place(),
                floor.focalPoint(),
                floor.parts().stream()
                    .map(part ->
                        fillMissingFields(part, bySection.getOrDefault(part.section(), part)))
                    .toList(),
                floor.scenery()))
        .toList();
  }

  private static Part fillMissingFields(Part part, Part other) {
    return new Part(
        part.place(),
        part.section(),
        firstNonEmpty(part.displayed(), other.displayed()),
        part.prefix(),
        firstNonEmpty(part.zone(), other.zone()),
        firstNonEmpty(part.entrance(), other.entrance()),
        part.categoryKey(),
        part.offset(),
        part.rows(),
        part.tables(),
        part.booths(),
        part.areas());
  }

  private static String firstNonEmpty(String text, String other) {
    return text.isEmpty() ? other : text;
  }
}
