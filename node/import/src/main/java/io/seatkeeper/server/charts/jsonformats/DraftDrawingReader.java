package io.seatkeeper.server.charts.jsonformats;

import com.fasterxml.jackson.core.JsonParser;
import io.seatkeeper.server.charts.drawing.Drawing;
import io.seatkeeper.server.charts.drawing.Drawing.Floor;
import io.seatkeeper.server.charts.drawing.Drawing.Part;
import io.seatkeeper.server.charts.drawing.Drawing.Table;
import io.seatkeeper.server.charts.drawing.DrawingLimits;
import io.seatkeeper.server.charts.drawing.ImportError;
import io.seatkeeper.server.charts.drawing.ImportErrors;
import io.seatkeeper.server.sheets.formats.BoundedStream;
import java.io.IOException;
import java.util.List;

/** Reads a draft drawing, tolerating problems that would only prevent selling from it. */
public final class DraftDrawingReader {
  /** The limit on a draft's uncompressed size. */
  public static final int MAX_BYTES = 32 << 20;

  private DraftDrawingReader() {}

  /**
   * A drawing that may not be finished.
   *
   * @param places people, with a table that is sold whole as one, as charts count them
   * @param faults what makes it no drawing in Seatkeeper's own format; empty for a draft
   */
  public record Draft(String name, long places, List<ImportError> faults) {
    public Draft {
      faults = List.copyOf(faults);
    }
  }

  /** Reads a draft to its end. */
  public static Draft read(DrawingImporter.Source source) {
    ImportErrors faults = new ImportErrors();
    try (JsonParser parser =
        DrawingImporter.parser(DrawingDecoder.of(new BoundedStream(source.open(), MAX_BYTES)))) {
      parser.nextToken();
      NativeDrawingReader reader =
          new NativeDrawingReader(
              new DrawingCursor(parser, faults, DrawingImporter.MAX_ELEMENTS), faults);
      Drawing drawing = reader.read();
      parser.skipChildren();
      DrawingImporter.checkEnd(parser);
      return new Draft(
          drawing.name(),
          countPlaces(drawing),
          reader.knowsVersion() ? List.of() : wrongFormatErrors());
    } catch (BoundedStream.TooLongException _) {
      return rejectedDraft(
          new ImportError(
              "",
              "",
              ImportError.Code.TOO_LARGE,
              "The drawing is larger than the maximum of "
                  + (MAX_BYTES >> 20)
                  + " MiB for a draft: remove pictures, or split the venue."));
    } catch (IOException e) {
      return rejectedDraft(DrawingImporter.toImportError(e));
    }
  }

  private static Draft rejectedDraft(ImportError error) {
    return new Draft("", 0, List.of(error));
  }

  private static List<ImportError> wrongFormatErrors() {
    return List.of(
        new ImportError(
            NativeDrawingReader.VERSION_FIELD,
            "",
            ImportError.Code.UNKNOWN_FORMAT,
            "A draft must be a drawing in Seatkeeper's own format, with \"seatkeeperDrawing\": 1."
                + " Import other formats with POST /v1/charts/{chart}, then read them back in this"
                + " format."));
  }

  private static long countPlaces(Drawing drawing) {
    long places = 0;
    for (Floor floor : drawing.floors()) {
      for (Part part : floor.parts()) {
        places += part.rows().stream().mapToLong(row -> row.seats().size()).sum();
        places += part.tables().stream().mapToLong(DraftDrawingReader::countPlaces).sum();
        places += part.booths().size();
        places +=
            part.areas().stream()
                .mapToDouble(Drawing.Area::capacity)
                .filter(people -> people >= 1 && people <= DrawingLimits.MAX_AREA_CAPACITY)
                .mapToLong(people -> (long) people)
                .sum();
      }
    }
    return places;
  }

  private static long countPlaces(Table table) {
    return table.whole() ? 1 : table.chairs().size();
  }
}
