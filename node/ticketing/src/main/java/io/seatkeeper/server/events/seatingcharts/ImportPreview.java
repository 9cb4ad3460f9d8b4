package io.seatkeeper.server.events.seatingcharts;

import io.seatkeeper.server.charts.drawing.ImportResult.Success;
import io.seatkeeper.server.charts.jsonformats.NativeDrawingWriter;
import io.seatkeeper.server.events.seatingcharts.ChartResponses.Reading;
import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.question.OpenQuestion;
import java.io.ByteArrayOutputStream;

/** The preview of an import: the drawing, already serialised as JSON, with its notes. */
final class ImportPreview {
  private static final byte[] PREFIX = {'{', '"', 'd', 'r', 'a', 'w', 'i', 'n', 'g', '"', ':'};

  private ImportPreview() {}

  static byte[] toJson(Success success) {
    byte[] drawing = NativeDrawingWriter.write(success.venue());
    byte[] rest =
        Json.type(Reading.class)
            .toJsonBytes(
                new Reading(
                    success.notes(),
                    success.list(),
                    OpenQuestion.orAbsent(success.openQuestions())));
    ByteArrayOutputStream bytes =
        new ByteArrayOutputStream(PREFIX.length + drawing.length + rest.length);
    bytes.writeBytes(PREFIX);
    bytes.writeBytes(drawing);
    bytes.write(',');
    bytes.write(rest, 1, rest.length - 1);
    return bytes.toByteArray();
  }
}
