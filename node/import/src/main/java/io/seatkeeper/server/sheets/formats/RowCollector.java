package io.seatkeeper.server.sheets.formats;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/**
 * Collects a list's rows as it is read, up to what the largest venue needs: a few compressed bytes
 * can expand to millions of rows, and one cell far to the right makes a row very wide.
 */
public final class RowCollector {
  /** The size of the largest venue. */
  private static final int MAX_PLACES = 200_000;

  /** A line for each place, with room for titles, headers and sums. */
  public static final int MAX_LINES = MAX_PLACES + 50_000;

  static final int MAX_COLUMNS = 1_000;
  static final int MAX_CELLS = 15 * MAX_PLACES;

  /** Formats alone make cells, too: looking through so many takes a second. */
  private static final long MAX_SCANNED_CELLS = 200_000_000;

  /** Names of sections and rows stand in thousands of lines. */
  private static final int MAX_TEXTS = 50_000;

  /** The memory limit for distinct texts: enough for four columns of unique values. */
  static final int MAX_TEXT_BYTES = 64 << 20;

  /** The approximate overhead of one string, in bytes. */
  private static final int TEXT_OVERHEAD = 40;

  private final Map<String, String> texts = new HashMap<>();
  private long textBytes;
  private int lines;
  private long cells;
  private long scannedCells;

  /** Thrown when a list is larger than any venue needs; the message is for the user. */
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
    checkColumnLimit(number, width);
    lines += width == 0 ? 0 : 1;
    cells += width;
    checkSizeLimits(lines, cells, number);
  }

  /**
   * Rejects a list with too many lines or cells.
   *
   * @param number the last line that was counted
   */
  static void checkSizeLimits(int lines, long cells, long number) throws TooMuchException {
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

  void checkColumnLimit(long number, long column) throws TooMuchException {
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
  void countScannedCells(long number, long width) throws TooMuchException {
    scannedCells += width;
    if (scannedCells > MAX_SCANNED_CELLS) {
      throw new TooMuchException(
          "The list has formatting far to the right of its seats, up to line "
              + number
              + ". Copy the seats into a new sheet, and send that.");
    }
  }

  /**
   * Deduplicates a text.
   *
   * @throws RowCollector.TooMuchException if the distinct texts exceed the memory limit
   */
  String intern(String text) throws TooMuchException {
    String known = texts.get(text);
    if (known != null) {
      return known;
    }
    textBytes += TEXT_OVERHEAD + text.length();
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
