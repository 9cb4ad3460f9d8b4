package io.seatkeeper.server.charts.jsonformats;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.server.charts.drawing.Drawing;
import io.seatkeeper.server.charts.drawing.DrawingLimits;
import io.seatkeeper.server.charts.drawing.ImportError;
import io.seatkeeper.server.charts.drawing.ImportErrors;
import io.seatkeeper.server.charts.drawing.ImportResult;
import io.seatkeeper.server.charts.drawing.ImportResult.Failure;
import io.seatkeeper.server.charts.drawing.ImportResult.Success;
import io.seatkeeper.server.charts.drawing.VenueAssembler;
import io.seatkeeper.server.json.JsonSyntaxHint;
import io.seatkeeper.server.network.UploadLimits;
import io.seatkeeper.server.sheets.formats.BoundedStream;
import io.seatkeeper.server.sheets.values.WrongFileDetector;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipException;
import org.jspecify.annotations.Nullable;

/**
 * Imports a drawing (Seatkeeper's own, a Seats.io drawing or a pretix seating plan) into a {@link
 * Venue}.
 *
 * <p>Errors are collected, not thrown. The limits below bound time and memory for any input.
 */
public final class DrawingImporter {
  /** Enough for 200,000 seats with everything that editors write. */
  public static final int MAX_BYTES = UploadLimits.MAX_DRAWING_BYTES;

  /** The limit on array elements: objects and their containers. */
  static final int MAX_ELEMENTS = 500_000;

  private static final int MAX_DEPTH = 64;
  private static final int MAX_TEXT_LENGTH = 100_000;

  private static final int MAX_NAME_LENGTH = 1_000;
  private static final int MAX_NUMBER_LENGTH = 400;

  private static final JsonFactory JSON =
      JsonFactory.builder()
          .streamReadConstraints(
              StreamReadConstraints.builder()
                  .maxNestingDepth(MAX_DEPTH)
                  .maxStringLength(MAX_TEXT_LENGTH)
                  .maxNameLength(MAX_NAME_LENGTH)
                  .maxNumberLength(MAX_NUMBER_LENGTH)
                  .build())
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
          .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
          .disable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
          .build();

  private enum Format {
    SEATKEEPER,
    SEATS_IO,
    PRETIX,
    UNKNOWN
  }

  private DrawingImporter() {}

  /** A drawing's bytes, which may be read from the beginning more than once. */
  @FunctionalInterface
  public interface Source {
    InputStream open() throws IOException;
  }

  public static ImportResult read(byte[] bytes) {
    return read(() -> new ByteArrayInputStream(bytes));
  }

  /** Reads a drawing as a stream. */
  public static ImportResult read(Source source) {
    ImportErrors errors = new ImportErrors();
    try {
      VenueAssembler assembler = assembler(source, errors);
      Venue venue = assembler == null ? null : assembler.assemble();
      return assembler == null || venue == null || !errors.isEmpty()
          ? new Failure(errors.list(), null)
          : new Success(
              venue, errors.notes(), null, Map.of(), assembler.details(), List.of(), List.of());
    } catch (IOException e) {
      ImportError error = toImportError(e);
      String other =
          error.code() == ImportError.Code.BAD_JSON ? describeWrongFileType(source) : null;
      return new Failure(
          List.of(other == null ? error : new ImportError("", "", error.code(), other)), null);
    }
  }

  /** Returns advice about a file that is not JSON; null if its type is unknown. */
  private static @Nullable String describeWrongFileType(Source source) {
    try (InputStream file = source.open()) {
      return WrongFileDetector.describeWrongType(file.readNBytes(WrongFileDetector.SAMPLE_BYTES));
    } catch (IOException _) {
      return null;
    }
  }

  /** The assembler has the only reference to the drawing, and drops it after positioning. */
  private static @Nullable VenueAssembler assembler(Source source, ImportErrors errors)
      throws IOException {
    Drawing drawing = readDrawing(source, errors);
    return drawing == null ? null : new VenueAssembler(drawing, errors);
  }

  /** A parser that is bounded in all that can be long. */
  static JsonParser parser(Reader text) throws IOException {
    return new BoundedParser(JSON.createParser(text), MAX_DEPTH);
  }

  private static @Nullable Drawing readDrawing(Source source, ImportErrors errors)
      throws IOException {
    RereadableJson json = () -> DrawingDecoder.of(new BoundedStream(source.open(), MAX_BYTES));
    Format format = detectFormat(json);
    if (format == Format.UNKNOWN) {
      RereadableJson plan = PretixApiResponse.extractPlan(json);
      json = plan == null ? json : plan;
      format = plan == null ? format : detectFormat(plan);
    }
    if (format == Format.UNKNOWN) {
      errors.add(
          "",
          "",
          ImportError.Code.UNKNOWN_FORMAT,
          "The JSON is not a Seatkeeper drawing (an object with seatkeeperDrawing), a Seats.io"
              + " drawing (with subChart or subChartFloors) or a pretix seating plan (with a list"
              + " of zones): export it again from one of the three, or upload the seats as a list"
              + " in .xlsx or CSV.");
      return null;
    }
    try (JsonParser parser = parser(json.open())) {
      parser.nextToken();
      DrawingCursor cursor = new DrawingCursor(parser, errors, DrawingLimits.MAX_OBJECTS);
      Drawing drawing =
          switch (format) {
            case SEATKEEPER -> new NativeDrawingReader(cursor, errors).read();
            case SEATS_IO -> new SeatsioReader(cursor, errors).read();
            default -> new PretixReader(cursor, errors).read();
          };
      checkEnd(parser);
      return drawing;
    }
  }

  /**
   * Looks for what tells the formats apart; through all of the JSON when there is no such thing.
   */
  private static Format detectFormat(RereadableJson json) throws IOException {
    try (JsonParser parser = parser(json.open())) {
      JsonToken first = parser.nextToken();
      if (first == null) {
        throw new JsonProcessingExceptionAt("The file is empty", parser.currentLocation());
      }
      Format format = Format.UNKNOWN;
      if (first == JsonToken.START_OBJECT) {
        format = detectByFields(parser);
      } else {
        parser.skipChildren();
      }
      if (format == Format.PRETIX || format == Format.UNKNOWN) {
        checkEnd(parser);
      }
      return format;
    }
  }

  static void checkEnd(JsonParser parser) throws IOException {
    if (parser.nextToken() != null) {
      throw new JsonProcessingExceptionAt(
          "There is extra content after the end", parser.currentLocation());
    }
  }

  private static Format detectByFields(JsonParser parser) throws IOException {
    Format format = Format.UNKNOWN;
    while (parser.nextToken() == JsonToken.FIELD_NAME) {
      String name = parser.currentName();
      JsonToken value = parser.nextToken();
      if (name.equals(NativeDrawingReader.VERSION_FIELD)) {
        return Format.SEATKEEPER;
      }
      boolean seatsio =
          (name.equals("subChart") && value == JsonToken.START_OBJECT)
              || (name.equals("subChartFloors") && value == JsonToken.START_ARRAY);
      if (seatsio) {
        return Format.SEATS_IO;
      }
      if (name.equals("zones") && value == JsonToken.START_ARRAY) {
        format = Format.PRETIX;
      }
      parser.skipChildren();
    }
    return format;
  }

  static ImportError toImportError(IOException e) {
    return switch (e) {
      case BoundedStream.TooLongException _ ->
          new ImportError(
              "",
              "",
              ImportError.Code.TOO_LARGE,
              "The drawing is larger than the maximum of "
                  + (MAX_BYTES >> 20)
                  + " MiB: remove embedded images, or split the venue.");
      case DrawingCursor.TooManyException tooMany ->
          new ImportError(
              "", "", ImportError.Code.TOO_MANY_OBJECTS, String.valueOf(tooMany.getMessage()));
      case StreamConstraintsException limit ->
          new ImportError(
              describeLocation(limit.getLocation()),
              "",
              ImportError.Code.BEYOND_LIMITS,
              "The JSON is nested deeper than "
                  + MAX_DEPTH
                  + " levels, or has a name of more than "
                  + MAX_NAME_LENGTH
                  + " characters, a number of more than "
                  + MAX_NUMBER_LENGTH
                  + " or a text of more than "
                  + MAX_TEXT_LENGTH
                  + ", or tens of thousands of fields in an object. No drawing needs that: export"
                  + " it again.");
      case JsonProcessingException syntax ->
          new ImportError(
              describeLocation(syntax.getLocation()),
              "",
              ImportError.Code.BAD_JSON,
              "The drawing is not valid JSON at "
                  + describeLocation(syntax.getLocation())
                  + ": "
                  + (syntax instanceof JsonProcessingExceptionAt
                      ? syntax.getOriginalMessage()
                      : JsonSyntaxHint.explain(String.valueOf(syntax.getOriginalMessage())))
                  + ". Export it again, or correct it there.");
      case ZipException _, EOFException _ ->
          new ImportError(
              "",
              "",
              ImportError.Code.BAD_JSON,
              "The drawing is declared as compressed with gzip, but is either not gzip or"
                  + " incomplete. Send it again, or send it uncompressed.");
      default -> new ImportError("", "", ImportError.Code.BAD_JSON, String.valueOf(e.getMessage()));
    };
  }

  private static String describeLocation(JsonLocation location) {
    return location == null
        ? "an unknown position"
        : "line " + location.getLineNr() + ", column " + location.getColumnNr();
  }

  /** A syntax error found here and not by the parser. */
  private static final class JsonProcessingExceptionAt extends JsonProcessingException {
    JsonProcessingExceptionAt(String message, JsonLocation location) {
      super(message, location);
    }
  }
}
