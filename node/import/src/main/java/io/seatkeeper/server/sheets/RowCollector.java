package io.seatkeeper.server.sheets;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/**
 * Collects a list's rows as it is read, up to what the largest venue needs: a few compressed bytes
 * can expand to millions of rows, and one cell far to the right makes a row very wide.
 */
public final class RowCollector {
  /** Of the largest house. */
  private static final int MAX_PLACES = 200_000;

  /** A line for each place, with room for titles, headers and sums. */
  public static final int MAX_LINES = MAX_PLACES + 50_000;

  static final int MAX_COLUMNS = 1_000;
  static final int MAX_CELLS = 15 * MAX_PLACES;

  /** Formats alone make cells, too: looking through so many takes a second. */
  private static final long MAX_LOOKS = 200_000_000;

  /** Names of sections and rows stand in thousands of lines. */
  private static final int MAX_TEXTS = 50_000;

  /** What texts may take that stand in one line each: room for four such columns of a house. */
  static final int MAX_TEXT_BYTES = 64 << 20;

  /** What a text takes besides its characters, about. */
  private static final int TEXT_ITSELF = 40;

  private final Map<String, String> texts = new HashMap<>();
  private long textBytes;
  private int lines;
  private long cells;
  private long looks;

  /** Thrown when a list has more than a house needs; the message is for who has sent it. */
  public static final class TooMuchException extends IOException {
    public TooMuchException(String message) {
      super(message);
    }
  }

  /**
   * Counts a line before it is made.
   *
   * @param number where it stands in the list
   * @param width how many cells it has up to the last that is not empty
   */
  public void count(long number, long width) throws TooMuchException {
    requireColumn(number, width);
    lines += width == 0 ? 0 : 1;
    cells += width;
    requireFits(lines, cells, number);
  }

  /**
   * Refuses a list that has too much.
   *
   * @param number the last line that was counted
   */
  static void requireFits(int lines, long cells, long number) throws TooMuchException {
    if (lines > MAX_LINES) {
      throw new TooMuchException(
          "The list has more than "
              + MAX_LINES
              + " lines, but a venue has at most "
              + MAX_PLACES
              + " places. Keep only the lines for this venue.");
    }
    if (cells > MAX_CELLS) {
      throw new TooMuchException(
          "The list has more than "
              + MAX_CELLS
              + " cells up to line "
              + number
              + ". Keep only the columns that describe the seats.");
    }
  }

  /** Refuses a line that goes too far to the right. */
  void requireColumn(long number, long column) throws TooMuchException {
    if (column > MAX_COLUMNS) {
      throw new TooMuchException(
          "Line "
              + number
              + " has something in column "
              + column
              + ", far to the right. Delete what is there, and send the list again.");
    }
  }

  /** Counts cells that are looked through for something. */
  void look(long number, long width) throws TooMuchException {
    looks += width;
    if (looks > MAX_LOOKS) {
      throw new TooMuchException(
          "The list has formatting far to the right of its seats, up to line "
              + number
              + ". Copy the seats into a new sheet, and send that.");
    }
  }

  /**
   * The same text, kept once where many lines have it.
   *
   * @throws TooMuchException when there are more others than a house needs
   */
  String text(String text) throws TooMuchException {
    String known = texts.get(text);
    if (known != null) {
      return known;
    }
    textBytes += TEXT_ITSELF + text.length();
    if (textBytes > MAX_TEXT_BYTES) {
      throw new TooMuchException(
          "The list has too many different text values"
              + (lines == 0 ? "" : " up to line " + lines)
              + ". Keep only the columns that describe the seats.");
    }
    if (texts.size() < MAX_TEXTS) {
      texts.put(text, text);
    }
    return text;
  }
}
