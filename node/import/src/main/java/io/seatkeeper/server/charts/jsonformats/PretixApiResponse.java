package io.seatkeeper.server.charts.jsonformats;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.BufferedReader;
import java.io.FilterReader;
import java.io.IOException;
import java.io.Reader;
import org.jspecify.annotations.Nullable;

/**
 * The response of pretix's API for a seating plan. The plan is in the field {@code layout}, as an
 * object or as a string of JSON.
 */
final class PretixApiResponse {
  private PretixApiResponse() {}

  /** Returns the plan's JSON, or null if there is none. The response must be valid JSON. */
  static @Nullable RereadableJson extractPlan(RereadableJson response) throws IOException {
    try (JsonParser parser = DrawingImporter.parser(response.open())) {
      if (parser.nextToken() != JsonToken.START_OBJECT) {
        return null;
      }
      while (parser.nextToken() == JsonToken.FIELD_NAME) {
        boolean isLayout = parser.currentName().equals("layout");
        JsonToken value = parser.nextToken();
        long start = parser.currentTokenLocation().getCharOffset();
        parser.skipChildren();
        if (isLayout && value == JsonToken.START_OBJECT) {
          long end = parser.currentLocation().getCharOffset();
          return () -> new Excerpt(openAtOffset(response, start), end - start);
        }
        if (isLayout && value == JsonToken.VALUE_STRING) {
          RereadableJson text = () -> new JsonStringReader(openAtOffset(response, start + 1));
          return beginsAnObject(text) ? text : null;
        }
      }
      return null;
    }
  }

  /** Other programs have a layout too, such as "grid". */
  private static boolean beginsAnObject(RereadableJson text) throws IOException {
    try (Reader reader = text.open()) {
      char[] next = {' '};
      while (Character.isWhitespace(next[0])) {
        if (reader.read(next) < 0) {
          return false;
        }
      }
      return next[0] == '{';
    }
  }

  private static Reader openAtOffset(RereadableJson text, long characters) throws IOException {
    Reader reader = text.open();
    reader.skip(characters);
    return reader;
  }

  /** The next characters of a text, so many. */
  private static final class Excerpt extends FilterReader {
    private long left;

    private Excerpt(Reader text, long characters) {
      super(text);
      this.left = characters;
    }

    @Override
    public int read(char[] characters, int from, int length) throws IOException {
      int count = left == 0 ? -1 : super.read(characters, from, (int) Math.min(length, left));
      left -= Math.max(0, count);
      return count;
    }
  }

  /** Decodes a JSON string, starting after its opening quote. */
  private static final class JsonStringReader extends FilterReader {
    private static final String ESCAPED = "bfnrt";
    private static final String MEANT = "\b\f\n\r\t";
    private static final int HEX_DIGITS = 4;

    private boolean ended;

    private JsonStringReader(Reader text) {
      super(new BufferedReader(text));
    }

    @Override
    public int read(char[] characters, int from, int length) throws IOException {
      int total = 0;
      while (total < length && !ended) {
        int next = in.read();
        if (next == '"' || next < 0) {
          ended = true;
        } else {
          characters[from + total++] = next == '\\' ? readEscape() : (char) next;
        }
      }
      return total == 0 && length > 0 ? -1 : total;
    }

    private char readEscape() throws IOException {
      int escape = in.read();
      if (escape != 'u') {
        int index = ESCAPED.indexOf(escape);
        return index < 0 ? (char) escape : MEANT.charAt(index);
      }
      int character = 0;
      for (int digit = 0; digit < HEX_DIGITS; digit++) {
        character = character * 16 + Character.digit(in.read(), 16);
      }
      return (char) character;
    }
  }
}
