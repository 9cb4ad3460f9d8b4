package io.seatkeeper.server.charts.jsonformats;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.seatkeeper.server.charts.drawing.Drawing.Position;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;

/** Writes a drawing in Seats.io's format, in call order, with lengths to one decimal place. */
public final class SeatsioDrawingWriter {
  @FunctionalInterface
  public interface Content {
    void write();
  }

  private final ByteArrayOutputStream bytes = new ByteArrayOutputStream(1 << 21);
  private final JsonGenerator json;

  public SeatsioDrawingWriter() {
    try {
      json = new JsonFactory().createGenerator(bytes);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public byte[] bytes() {
    generate(json::close);
    return bytes.toByteArray();
  }

  /** An object that stands in a list or is the whole. */
  public void object(Content content) {
    generate(json::writeStartObject);
    content.write();
    generate(json::writeEndObject);
  }

  public void objectField(String name, Content content) {
    generate(() -> json.writeFieldName(name));
    object(content);
  }

  public void list(String name, Content content) {
    generate(() -> json.writeArrayFieldStart(name));
    content.write();
    generate(json::writeEndArray);
  }

  public void field(String name, String value) {
    generate(() -> json.writeStringField(name, value));
  }

  public void field(String name, boolean value) {
    generate(() -> json.writeBooleanField(name, value));
  }

  public void field(String name, double value) {
    generate(() -> json.writeNumberField(name, Math.round(value * 10) / 10.0));
  }

  public void field(String name, int value) {
    generate(() -> json.writeNumberField(name, value));
  }

  public void point(String name, Position at) {
    objectField(name, () -> coordinates(at));
  }

  public void points(String name, List<Position> points) {
    list(name, () -> points.forEach(at -> object(() -> coordinates(at))));
  }

  /** A seat or chair; one without a category takes its section's. */
  public void seat(String label, String category, Position at) {
    seat(label, category, at, "");
  }

  /**
   * The same with a mark.
   *
   * @param mark the name of a field that is true, empty for none
   */
  public void seat(String label, String category, Position at, String mark) {
    object(() -> {
      field("label", label);
      coordinates(at);
      if (!category.isEmpty()) {
        field("categoryKey", category);
      }
      if (!mark.isEmpty()) {
        field(mark, true);
      }
    });
  }

  private void coordinates(Position at) {
    field("x", at.x());
    field("y", at.y());
  }

  /** The generator declares an exception that writing to memory does not cause. */
  private static void generate(DrawingFieldWriter.Content step) {
    try {
      step.write();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
