package io.seatkeeper.server.charts.jsonformats;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.core.JsonToken;
import io.seatkeeper.server.charts.drawing.Drawing.Position;
import io.seatkeeper.server.charts.drawing.DrawingLimits;
import io.seatkeeper.server.charts.drawing.ImportError;
import io.seatkeeper.server.charts.drawing.ImportErrors;
import io.seatkeeper.server.text.UnicodeText;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Walks a drawing's JSON value by value, skips unused values and counts what is kept, so that a
 * drawing cannot exhaust memory.
 *
 * <p>A callback is positioned on a value and may read it; a value that it does not read is skipped.
 */
final class DrawingCursor {
  @FunctionalInterface
  interface Reader {
    void read() throws IOException;
  }

  /** A callback for one field, positioned on its value. */
  @FunctionalInterface
  interface FieldReader {
    void read(String name) throws IOException;
  }

  /** Thrown when a drawing exceeds a limit; the message is for the user. */
  static final class TooManyException extends IOException {
    TooManyException(String limit) {
      super("The drawing exceeds the maximum of " + limit + ": split the venue.");
    }
  }

  /** Longer than any key, and short enough to quote in errors. */
  static final int MAX_NAME_LENGTH = 5_000;

  /** The limit on the total length of all distinct names. */
  static final int MAX_CHARACTERS = 32_000_000;

  /**
   * The limit on corners generated for rectangles and ellipses, which a drawing gives only by size.
   */
  static final int MAX_CORNERS = 1_000_000;

  /** Names of categories, and numbers of seats, stand in thousands of places. */
  private static final int MAX_SHARED = 50_000;

  private final JsonParser parser;
  private final ImportErrors errors;
  private final int maxObjects;
  private final Map<String, String> shared = new HashMap<>();
  private int elements;
  private int objects;
  private int characters;
  private int corners;

  DrawingCursor(JsonParser parser, ImportErrors errors, int maxObjects) {
    this.parser = parser;
    this.errors = errors;
    this.maxObjects = maxObjects;
  }

  /** Counts sellable objects, so that an oversized drawing is not read to its end. */
  void countObjects(int count) throws TooManyException {
    objects += count;
    if (objects > maxObjects) {
      throw new TooManyException(maxObjects + " objects");
    }
  }

  /** Counts corners before they are made. */
  void countCorners(int count) throws TooManyException {
    corners += count;
    if (corners > MAX_CORNERS) {
      throw new TooManyException(MAX_CORNERS + " corners of rectangles and ellipses");
    }
  }

  void readObject(FieldReader reader) throws IOException {
    if (!expectToken(JsonToken.START_OBJECT, "an object")) {
      return;
    }
    while (parser.nextToken() == JsonToken.FIELD_NAME) {
      String name = parser.currentName();
      parser.nextToken();
      reader.read(name);
      parser.skipChildren();
    }
  }

  void readArray(Reader reader) throws IOException {
    if (!expectToken(JsonToken.START_ARRAY, "a list")) {
      return;
    }
    while (parser.nextToken() != JsonToken.END_ARRAY) {
      if (++elements > DrawingImporter.MAX_ELEMENTS) {
        throw new TooManyException(
            DrawingImporter.MAX_ELEMENTS
                + " elements, "
                + DrawingLimits.MAX_OBJECTS
                + " of them objects");
      }
      reader.read();
      parser.skipChildren();
    }
  }

  private boolean expectToken(JsonToken expected, String description) throws IOException {
    if (parser.currentToken() == expected) {
      return true;
    }
    if (parser.currentToken() != JsonToken.VALUE_NULL) {
      reportWrongType(description);
    }
    return false;
  }

  /** Returns the current string or number as text; empty for null. */
  String text() throws IOException {
    String text = unboundedText();
    if (text.length() <= MAX_NAME_LENGTH) {
      return intern(text);
    }
    reportError(
        ImportError.Code.BEYOND_LIMITS,
        "The name here has more than " + MAX_NAME_LENGTH + " characters: choose a shorter one.");
    return intern(text.substring(0, MAX_NAME_LENGTH));
  }

  /** Like {@link #text}, but truncates a long value without an error. */
  String truncatedText() throws IOException {
    String text = unboundedText();
    return intern(text.substring(0, Math.min(text.length(), DrawingLimits.MAX_LABEL_LENGTH + 1)));
  }

  /** Deduplicates a string and counts it towards the limit. */
  private String intern(String text) throws TooManyException {
    String known = shared.get(text);
    if (known != null) {
      return known;
    }
    characters += text.length();
    if (characters > MAX_CHARACTERS) {
      throw new TooManyException(MAX_CHARACTERS + " characters in its names");
    }
    if (shared.size() < MAX_SHARED) {
      shared.put(text, text);
    }
    return text;
  }

  private String unboundedText() throws IOException {
    return switch (parser.currentToken()) {
      case VALUE_STRING -> checkSurrogates(parser.getText());
      case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> parser.getText();
      case VALUE_NULL -> "";
      default -> {
        reportWrongType("a string");
        yield "";
      }
    };
  }

  /** Other encodings cannot represent a lone surrogate, so two labels could become one. */
  private String checkSurrogates(String text) {
    if (UnicodeText.hasLoneSurrogate(text)) {
      reportError(
          ImportError.Code.BAD_JSON,
          "The text here has an incomplete character, an escape between \\ud800 and \\udfff without"
              + " its other half: correct it.");
    }
    return text;
  }

  /** Returns {@code NaN} if the current value is not a number. */
  double number() throws IOException {
    return switch (parser.currentToken()) {
      case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> parser.getDoubleValue();
      default -> Double.NaN;
    };
  }

  /** Returns false for null. */
  boolean flag() {
    return switch (parser.currentToken()) {
      case VALUE_TRUE -> true;
      case VALUE_FALSE, VALUE_NULL -> false;
      default -> {
        reportWrongType("true or false");
        yield false;
      }
    };
  }

  boolean isTrue() {
    return parser.currentToken() == JsonToken.VALUE_TRUE;
  }

  boolean isNull() {
    return parser.currentToken() == JsonToken.VALUE_NULL;
  }

  boolean isArray() {
    return parser.currentToken() == JsonToken.START_ARRAY;
  }

  boolean isObject() {
    return parser.currentToken() == JsonToken.START_OBJECT;
  }

  /** Reads an object with x and y; unknown for anything else. */
  Position position() throws IOException {
    if (!isObject()) {
      return Position.UNKNOWN;
    }
    double[] at = {Double.NaN, Double.NaN};
    readObject(name -> {
      switch (name) {
        case "x" -> at[0] = number();
        case "y" -> at[1] = number();
        default -> {}
      }
    });
    return new Position(at[0], at[1]);
  }

  /** Reads an array of x and y; unknown for anything else. */
  Position coordinatePair() throws IOException {
    List<Double> pair = new ArrayList<>();
    readArray(() -> pair.add(number()));
    return pair.size() == 2 ? new Position(pair.get(0), pair.get(1)) : Position.UNKNOWN;
  }

  /** Skips the current value and returns its length in characters. */
  long skip() throws IOException {
    long start = parser.currentTokenLocation().getCharOffset();
    parser.skipChildren();
    return parser.currentLocation().getCharOffset() - start;
  }

  /** Returns the current JSON path, such as {@code subChart.rows[0].seats[1]}. */
  String jsonPath() {
    StringBuilder place = new StringBuilder();
    JsonStreamContext context = parser.getParsingContext();
    if (parser.currentToken() == JsonToken.START_OBJECT
        || parser.currentToken() == JsonToken.START_ARRAY) {
      context = context.getParent();
    }
    appendPath(place, context);
    return place.toString();
  }

  private static void appendPath(StringBuilder place, JsonStreamContext context) {
    if (context == null || context.inRoot()) {
      return;
    }
    appendPath(place, context.getParent());
    if (context.inArray()) {
      place.append('[').append(context.getCurrentIndex()).append(']');
    } else {
      place.append(place.isEmpty() ? "" : ".").append(context.getCurrentName());
    }
  }

  void reportError(ImportError.Code code, String message) {
    errors.add(jsonPath(), "", code, message);
  }

  private void reportWrongType(String expected) {
    reportError(
        ImportError.Code.WRONG_TYPE,
        "Expected " + expected + " here: export the drawing again, or correct the value.");
  }
}
