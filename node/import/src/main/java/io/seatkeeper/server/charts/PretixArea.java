package io.seatkeeper.server.charts;

import io.seatkeeper.server.charts.Drawing.Area;
import io.seatkeeper.server.charts.Drawing.Position;
import io.seatkeeper.server.charts.Drawing.Scenery;
import io.seatkeeper.server.charts.Drawing.Shape;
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
  static PretixArea read(DrawingCursor cursor, Consumer<String> unread) throws IOException {
    var read =
        new Object() {
          String text = "";
          String name = "";
          String color = "";
          String category = "";
          double capacity = Double.NaN;
        };
    String place = cursor.place();
    ShapeReader shape = new ShapeReader(cursor);
    cursor.object(
        field -> {
          switch (field) {
            case "color" -> read.color = cursor.beginning();
            case "text" -> read.text = cursor.isObject() ? nestedText(cursor) : cursor.beginning();
            case "name" -> read.name = cursor.beginning();
            case "category" -> read.category = cursor.beginning();
            case "capacity" -> read.capacity = cursor.number();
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
            default -> unread.accept(field);
          }
        });
    String text = read.text.isEmpty() ? read.name : read.text;
    return new PretixArea(place, text, read.color, shape.shape(), read.capacity, read.category);
  }

  private static String nestedText(DrawingCursor cursor) throws IOException {
    String[] text = {""};
    cursor.object(
        field -> {
          if (field.equals("text")) {
            text[0] = cursor.beginning();
          }
        });
    return text[0];
  }

  boolean isForPeople() {
    return capacity > 0;
  }

  String name() {
    return text.isBlank() ? UNNAMED : text;
  }

  /** The same in a zone that stands somewhere. */
  PretixArea moved(Position by) {
    return in(new Shape(shape.center().plus(by), shape.corners().stream().map(by::plus).toList()));
  }

  PretixArea in(Shape other) {
    return new PretixArea(place, text, color, other, capacity, category);
  }

  Scenery scenery() {
    return new Scenery(text, color, shape);
  }

  /** As it is sold; without a category it is one of its own. */
  Area area() {
    return new Area(
        place, name(), "", category.isEmpty() ? name() : category, false, capacity, shape);
  }
}
