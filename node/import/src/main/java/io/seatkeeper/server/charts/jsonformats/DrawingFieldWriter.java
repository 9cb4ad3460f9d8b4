package io.seatkeeper.server.charts.jsonformats;

import com.fasterxml.jackson.core.JsonGenerator;
import io.seatkeeper.core.chart.Outline;
import io.seatkeeper.server.charts.drawing.Drawing.Position;
import java.io.IOException;
import java.util.List;

/** Writes the fields of Seatkeeper's own format, omitting those that carry no information. */
final class DrawingFieldWriter {
  @FunctionalInterface
  interface Content {
    void write() throws IOException;
  }

  private final JsonGenerator json;

  DrawingFieldWriter(JsonGenerator json) {
    this.json = json;
  }

  void object(Content content) throws IOException {
    json.writeStartObject();
    content.write();
    json.writeEndObject();
  }

  void object(String name, Content content) throws IOException {
    json.writeFieldName(name);
    object(content);
  }

  void list(String name, Content content) throws IOException {
    json.writeArrayFieldStart(name);
    content.write();
    json.writeEndArray();
  }

  /** Writes the field even if the text is empty. */
  void requiredText(String name, String text) throws IOException {
    json.writeStringField(name, text);
  }

  void text(String name, String text) throws IOException {
    if (!text.isEmpty()) {
      json.writeStringField(name, text);
    }
  }

  void flag(String name, boolean flag) throws IOException {
    if (flag) {
      json.writeBooleanField(name, true);
    }
  }

  void number(String name, double number) throws IOException {
    json.writeFieldName(name);
    number(number);
  }

  /** A number in a list; a thousandth of a drawing unit is as fine as it gets. */
  void number(double number) throws IOException {
    double rounded = Math.round(number * 1000) / 1000.0;
    if (rounded == Math.rint(rounded)) {
      json.writeNumber((long) rounded);
    } else {
      json.writeNumber(rounded);
    }
  }

  void writePosition(Position at) throws IOException {
    number("x", at.x());
    number("y", at.y());
  }

  /** Writes corners, which are in tenths, as pairs of drawing units relative to a position. */
  void outline(List<Outline.Point> corners, Position from) throws IOException {
    json.writeArrayFieldStart("outline");
    for (Outline.Point corner : corners) {
      json.writeStartArray();
      number(corner.x() / 10.0 - from.x());
      number(corner.y() / 10.0 - from.y());
      json.writeEndArray();
    }
    json.writeEndArray();
  }
}
