package io.seatkeeper.testbed.history;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A parsed history: one event, timed by one monotonic clock.
 *
 * @param areas the capacities of what is sold by quantity; everything else is there once
 * @param tokenNames the hold tokens by the short names that reads show
 */
record HistoryFile(
    Path path,
    String event,
    Map<String, Integer> areas,
    Map<String, String> tokenNames,
    List<HistoryEntry> entries) {
  /** The format that is read, and written by {@code onsale --history}. */
  static final int FORMAT = 2;

  HistoryFile {
    areas = Map.copyOf(areas);
    tokenNames = Map.copyOf(tokenNames);
    entries = List.copyOf(entries);
  }

  int capacity(String label) {
    return areas.getOrDefault(label, 1);
  }

  boolean isArea(String label) {
    return areas.containsKey(label);
  }

  /**
   * Reads a file.
   *
   * @throws HistoryException when it cannot be read, is cut off, or is no history
   */
  static HistoryFile read(Path path) throws HistoryException {
    try (BufferedReader reader = Files.newBufferedReader(path, UTF_8)) {
      return new Lines(path, reader).read();
    } catch (NoSuchFileException e) {
      throw new HistoryException("There is no file " + path + ". Check its name.", e);
    } catch (IOException e) {
      throw new HistoryException(path + " cannot be read: " + e.getMessage(), e);
    }
  }

  private static final class Lines {
    private final Path path;
    private final BufferedReader reader;
    private final Map<String, String> tokenNames = new HashMap<>();
    private final List<HistoryEntry> entries = new ArrayList<>();
    private int number;

    Lines(Path path, BufferedReader reader) {
      this.path = path;
      this.reader = reader;
    }

    HistoryFile read() throws IOException, HistoryException {
      String first = reader.readLine();
      number = 1;
      JsonObject header = parseJson(first == null ? "" : first);
      if (!Integer.valueOf(FORMAT).equals(header.getValue("history"))) {
        throw new HistoryException(
            path
                + " is not a history of format "
                + FORMAT
                + ": its first line says "
                + header.getValue("history")
                + ". Record it again with this version.");
      }
      Map<String, Integer> areas = new HashMap<>();
      for (Map.Entry<String, Object> area : header.getJsonObject("areas", new JsonObject())) {
        areas.put(area.getKey(), (Integer) area.getValue());
      }
      String event = header.getString("event", "");
      for (String line = reader.readLine(); line != null; line = reader.readLine()) {
        number++;
        JsonObject fields = parseJson(line);
        if (fields.containsKey("end")) {
          checkEnd(fields);
          return new HistoryFile(path, event, areas, tokenNames, entries);
        }
        entries.add(parseEntry(fields));
      }
      throw new HistoryException(
          path
              + " ends after line "
              + number
              + " without its last line, which says how many there are: the run was cut off. Let"
              + " it come to its end.");
    }

    private HistoryEntry parseEntry(JsonObject fields) throws HistoryException {
      try {
        return HistoryEntryParser.parseEntry(number, fields, tokenNames);
      } catch (ClassCastException | IllegalArgumentException | NullPointerException e) {
        throw new HistoryException(
            path
                + ", line "
                + number
                + ": "
                + e.getMessage()
                + ". docs/internals/testing.md has the format.",
            e);
      }
    }

    private void checkEnd(JsonObject last) throws IOException, HistoryException {
      int lines = last.getInteger("lines", -1);
      int openCount = last.getInteger("open", 0);
      if (lines != number - 1) {
        throw new HistoryException(
            path
                + " says that it has "
                + lines
                + " lines before its last, but has "
                + (number - 1));
      }
      if (openCount != 0) {
        throw new HistoryException(
            path
                + " is not whole: "
                + openCount
                + " requests were still under way when it ended, so that nobody knows what they"
                + " did.");
      }
      if (reader.readLine() != null) {
        throw new HistoryException(
            path + " continues after its last line. Pass each history as a separate file.");
      }
    }

    private JsonObject parseJson(String line) throws IOException, HistoryException {
      try {
        return new JsonObject(line);
      } catch (DecodeException e) {
        boolean last = number > 1 && reader.readLine() == null;
        throw new HistoryException(
            path
                + (last
                    ? " is cut off in the middle of line " + number + ": it is not whole."
                    : ", line " + number + ", is not a JSON object: the file is not a history."),
            e);
      }
    }
  }
}
