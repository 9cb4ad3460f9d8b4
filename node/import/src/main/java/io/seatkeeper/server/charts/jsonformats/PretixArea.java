package io.seatkeeper.server.charts.jsonformats;

import io.seatkeeper.server.charts.drawing.Drawing.Area;
import io.seatkeeper.server.charts.drawing.Drawing.Position;
import io.seatkeeper.server.charts.drawing.Drawing.Scenery;
import io.seatkeeper.server.charts.drawing.Drawing.Shape;
import java.io.IOException;
import java.util.function.Consumer;

/**
 * An area of a pretix plan. pretix only draws it; organisers add a capacity for standing places.
 *
 * @param capacity {@code NaN} for none
 * @param category empty for none
 */
record PretixArea(
    String place, String text, String color, Shape shape, double capacity, String category) {
  private static final String UNNAMED = "Standing";

  /** Reads an area, and reports unknown fields. */
  static PretixArea read(DrawingCursor cursor, Consumer<String> onUnknownField) throws IOException {
    var data =
        new Object() {
          String text = "";
          String name = "";
          String color = "";
          String category = "";
          double capacity = Double.NaN;
        };
    String place = cursor.jsonPath();
    ShapeReader shape = new ShapeReader(cursor);
    cursor.readObject(field -> {
      switch (field) {
        case "color" -> data.color = cursor.truncatedText();
        case "text" -> data.text = cursor.isObject() ? nestedText(cursor) : cursor.truncatedText();
        case "name" -> data.name = cursor.truncatedText();
        case "category" -> data.category = cursor.truncatedText();
        case "capacity" -> data.capacity = cursor.number();
        case "position",
            "rotation",
            "rectangle",
            "circle",
            "ellipse",
            "polygon",
            "width",
            "height",
            "radius" ->
            shape.pretixField(field);
        default -> onUnknownField.accept(field);
      }
    });
    String text = data.text.isEmpty() ? data.name : data.text;
    return new PretixArea(place, text, data.color, shape.shape(), data.capacity, data.category);
  }

  private static String nestedText(DrawingCursor cursor) throws IOException {
    String[] text = {""};
    cursor.readObject(field -> {
      if (field.equals("text")) {
        text[0] = cursor.truncatedText();
      }
    });
    return text[0];
  }

  boolean hasCapacity() {
    return capacity > 0;
  }

  String name() {
    return text.isBlank() ? UNNAMED : text;
  }

  /** The same in a zone that stands somewhere. */
  PretixArea translate(Position delta) {
    return withShape(
        new Shape(shape.center().plus(delta), shape.corners().stream().map(delta::plus).toList()));
  }

  PretixArea withShape(Shape other) {
    return new PretixArea(place, text, color, other, capacity, category);
  }

  Scenery toScenery() {
    return new Scenery(text, color, shape);
  }

  /** As it is sold; without a category it is one of its own. */
  Area toArea() {
    return new Area(
        place, name(), "", category.isEmpty() ? name() : category, false, capacity, shape);
  }
}
