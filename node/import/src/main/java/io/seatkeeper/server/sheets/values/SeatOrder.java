package io.seatkeeper.server.sheets.values;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** The seat numbers of a row as listed, and the layout that their order implies. */
public final class SeatOrder {
  private static final int NO_NUMBER = -1;
  private static final int MAX_DIGITS = 6;

  /** Beyond this, numbers begin anew with a block, as in 110 and 201. */
  private static final int MAX_MISSING = 30;

  private static final int BETWEEN_BLOCKS = 2;

  public enum Kind {
    /** Up or down, as in 1 2 3 4. */
    IN_LINE,
    /** The same, but it ends in odd or even numbers alone, as two unequal sides do when sorted. */
    IN_LINE_OR_SIDES,
    /** One side towards the other, as in 5 3 1 2 4 6. */
    ACROSS_SIDES,
    /** Each side by itself, as in 1 3 5 2 4 6. */
    SIDE_AFTER_SIDE,
    /** As a program sorts texts, as in 1 10 2, or without numbers. */
    AS_TEXT,
    NONE
  }

  private final List<String> names;
  private final int[] numbers;
  private final int[] numbered;
  private final int[] sorted;

  public SeatOrder(List<String> names) {
    this.names = names;
    String middle = names.isEmpty() ? "" : names.get(names.size() / 2);
    String letters = middle.substring(0, endOfCharacterRun(middle, 0, false));
    this.numbers = names.stream().mapToInt(name -> parseSeatNumber(name, letters)).toArray();
    this.numbered = Arrays.stream(numbers).filter(number -> number != NO_NUMBER).toArray();
    this.sorted = Arrays.stream(numbered).sorted().toArray();
  }

  /** The number behind the letters that the seats of the row begin with. */
  private static int parseSeatNumber(String name, String letters) {
    int from = letters.length();
    int end = name.startsWith(letters) ? endOfCharacterRun(name, from, true) : from;
    return end == from || end - from > MAX_DIGITS
        ? NO_NUMBER
        : Integer.parseInt(name, from, end, 10);
  }

  private static int endOfCharacterRun(String name, int from, boolean digits) {
    int end = from;
    while (end < name.length() && Character.isDigit(name.charAt(end)) == digits) {
      end++;
    }
    return end;
  }

  public Kind kind() {
    int count = numbered.length;
    if (2 * count <= numbers.length) {
      return Kind.AS_TEXT;
    }
    if (isMonotonic(0, count, 1) || isMonotonic(0, count, -1)) {
      return endsOnOneSide() ? Kind.IN_LINE_OR_SIDES : Kind.IN_LINE;
    }
    int side = 1;
    while (side < count && numbered[side] % 2 == numbered[0] % 2) {
      side++;
    }
    if (side < count && hasSingleParity(side, count)) {
      for (int way = -1; way <= 1; way += 2) {
        if (isMonotonic(0, side, way) && isMonotonic(side, count, -way)) {
          return Kind.ACROSS_SIDES;
        }
      }
      if ((isMonotonic(0, side, 1) && isMonotonic(side, count, 1))
          || (isMonotonic(0, side, -1) && isMonotonic(side, count, -1))) {
        return Kind.SIDE_AFTER_SIDE;
      }
    }
    return names.equals(names.stream().sorted().toList()) ? Kind.AS_TEXT : Kind.NONE;
  }

  private boolean isMonotonic(int from, int to, int way) {
    return IntStream.range(from + 1, to).allMatch(i -> way * (numbered[i] - numbered[i - 1]) >= 0);
  }

  private boolean hasSingleParity(int from, int to) {
    return IntStream.range(from, to).allMatch(i -> numbered[i] % 2 == numbered[from] % 2);
  }

  private boolean endsOnOneSide() {
    int last = sorted.length - 1;
    return last > 2
        && !hasSingleParity()
        && sorted[last] - sorted[last - 1] == 2
        && sorted[last - 1] - sorted[last - 2] == 2;
  }

  /** Whether all its numbers are odd, or all even. */
  public boolean hasSingleParity() {
    return hasSingleParity(0, numbered.length);
  }

  /** Whether a seat, counted from 0, has an odd number. */
  public boolean isOdd(int seat) {
    return numbers[seat] % 2 == 1;
  }

  /**
   * Returns the number of seats missing from the numbering between two seats.
   *
   * @param hasSides whether neighbours are two numbers apart
   */
  public int countMissingBetween(int seat, int other, boolean hasSides) {
    int low = Math.min(numbers[seat], numbers[other]);
    int high = Math.max(numbers[seat], numbers[other]);
    int step = hasSides ? 2 : 1;
    if (low == NO_NUMBER || (high - low) % step != 0) {
      return 0;
    }
    if (high - low > step * MAX_MISSING) {
      return BETWEEN_BLOCKS;
    }
    int count = 0;
    for (int number = low + step; number < high; number += step) {
      count += Arrays.binarySearch(sorted, number) < 0 ? 1 : 0;
    }
    return count;
  }
}
