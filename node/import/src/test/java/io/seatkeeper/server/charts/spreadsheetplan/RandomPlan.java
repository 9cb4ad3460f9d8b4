package io.seatkeeper.server.charts.spreadsheetplan;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A hall drawn in cells with its labels in random positions, and the labels that it must get. */
final class RandomPlan {
  private static final List<String> SECTIONS = List.of("Stalls", "None", "Total", "Null", "NA");
  private static final List<String> ROW_WORDS = List.of("None", "Null", "NA", "Nan", "Total");
  private static final String LETTERS = "ABCDEFGHJKLMNPQRSTUVWXYZ";
  private static final int FIRST_SEAT_COLUMN = 2;

  private enum Side {
    LEFT,
    RIGHT,
    BOTH,
    MIDDLE
  }

  private enum Ruler {
    ABOVE,
    BELOW,
    BOTH,
    BETWEEN
  }

  private final RandomGenerator random;
  private final List<Map<Integer, String>> lines = new ArrayList<>();
  private final List<String> labels = new ArrayList<>();

  /** Empty if each cell has its seat's number. */
  private final String mark;

  private final Side side;
  private final Ruler ruler;
  private final int leftWidth;
  private final int rightWidth;
  private final int rightStart;
  private final int end;
  private final boolean hasTotals;
  private final boolean hasPrices;

  RandomPlan(RandomGenerator random) {
    this.random = random;
    mark = pick(List.of("", "", "", "x", "X", "o", "1", "■"));
    side = pick(List.of(Side.values()));
    ruler = pick(List.of(Ruler.values()));
    leftWidth = random.nextInt(5, 12);
    rightWidth = random.nextInt(5, 12);
    int aisle = side == Side.MIDDLE ? pick(List.of(1, 3)) : random.nextInt(3);
    rightStart = FIRST_SEAT_COLUMN + leftWidth + aisle;
    end = rightStart + rightWidth;
    hasTotals = random.nextInt(3) == 0;
    hasPrices = random.nextInt(3) == 0;
    if (random.nextBoolean()) {
      addLine().put(FIRST_SEAT_COLUMN + leftWidth, "STAGE");
    }
    List<String> sections = new ArrayList<>(SECTIONS);
    Collections.shuffle(sections, random);
    int count = random.nextInt(1, 4);
    for (String section : sections.subList(0, count)) {
      drawSection(count == 1 ? "" : section);
    }
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private Map<Integer, String> addLine() {
    lines.add(new TreeMap<>());
    return lines.getLast();
  }

  private void drawSection(String section) {
    if (!section.isEmpty()) {
      addLine().put(pick(List.of(0, FIRST_SEAT_COLUMN)), section);
    }
    List<Integer> numbers = seatNumbers();
    List<String> rows = rowNames();
    boolean hasRuler = !mark.isEmpty() || random.nextInt(4) == 0;
    if (hasRuler && (ruler == Ruler.ABOVE || ruler == Ruler.BOTH)) {
      drawRuler(numbers);
    }
    for (int row = 0; row < rows.size(); row++) {
      if (hasRuler && ruler == Ruler.BETWEEN && row == rows.size() / 2) {
        drawRuler(numbers);
      }
      drawRow(section, rows.get(row), numbers, row < 2 ? "45" : "30");
    }
    if (hasRuler && (ruler == Ruler.BELOW || ruler == Ruler.BOTH)) {
      drawRuler(numbers);
    }
  }

  private List<Integer> seatNumbers() {
    int first = pick(List.of(1, 1, 11, 101));
    List<Integer> numbers = new ArrayList<>();
    if (random.nextInt(4) == 0) {
      IntStream.range(0, leftWidth).forEach(seat -> numbers.addFirst(first + 2 * seat));
      IntStream.range(0, rightWidth).forEach(seat -> numbers.add(first + 2 * seat + 1));
    } else {
      int jump = pick(List.of(0, 0, 1, 100));
      IntStream.range(0, leftWidth + rightWidth)
          .forEach(seat -> numbers.add(first + seat + (seat < leftWidth ? 0 : jump)));
    }
    return random.nextInt(3) == 0 ? numbers.reversed() : numbers;
  }

  private List<String> rowNames() {
    int count = random.nextInt(4, 12);
    List<String> names = new ArrayList<>();
    if (random.nextBoolean()) {
      IntStream.iterate(pick(List.of(1, 1, 10, 20)), row -> row == 12 ? 14 : row + 1)
          .limit(count)
          .forEach(row -> names.add(Integer.toString(row)));
    } else {
      int first = random.nextInt(LETTERS.length() - count + 1);
      LETTERS
          .substring(first, first + count)
          .chars()
          .forEach(row -> names.add(Character.toString(row)));
      if (random.nextInt(4) == 0) {
        names.add(pick(List.of(0, count)), pick(ROW_WORDS));
      }
    }
    return random.nextInt(3) == 0 ? names.reversed() : names;
  }

  private int columnOf(int seat) {
    return seat < leftWidth ? FIRST_SEAT_COLUMN + seat : rightStart + seat - leftWidth;
  }

  private void drawRuler(List<Integer> numbers) {
    Map<Integer, String> line = addLine();
    for (int seat = 0; seat < numbers.size(); seat++) {
      line.put(columnOf(seat), numbers.get(seat).toString());
    }
  }

  private void drawRow(String section, String row, List<Integer> numbers, String price) {
    Map<Integer, String> line = addLine();
    int from = random.nextInt(3);
    int to = numbers.size() - random.nextInt(3);
    for (int seat = from; seat < to; seat++) {
      line.put(columnOf(seat), mark.isEmpty() ? numbers.get(seat).toString() : mark);
      labels.add((section.isEmpty() ? "" : section + "-") + row + "-" + numbers.get(seat));
    }
    if (side == Side.LEFT || side == Side.BOTH) {
      line.put(0, row);
    }
    if (side == Side.RIGHT || side == Side.BOTH) {
      line.put(end, row);
    }
    if (side == Side.MIDDLE) {
      line.put((FIRST_SEAT_COLUMN + leftWidth + rightStart) / 2, row);
    }
    if (hasTotals) {
      line.put(end + 2, Integer.toString(to - from));
    }
    if (hasPrices) {
      line.put(end + 4, price);
    }
  }

  List<String> labels() {
    return labels;
  }

  boolean hasTotals() {
    return hasTotals;
  }

  String csv() {
    return lines.stream()
        .map(line ->
            IntStream.rangeClosed(0, end + 4)
                .mapToObj(column -> line.getOrDefault(column, ""))
                .collect(Collectors.joining(",")))
        .collect(Collectors.joining("\n"));
  }
}
