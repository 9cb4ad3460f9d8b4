package io.seatkeeper.server.cells;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** A seating plan whose cells contain symbols instead of numbers, such as x, or 0 and 1. */
public final class SymbolSeatPlan {
  private static final int SAMPLE_LINES = 200;
  private static final int MIN_SYMBOLS = 5;
  private static final int MAX_KINDS = 3;

  private SymbolSeatPlan() {}

  /** The few signs of such a plan; none for anything else. */
  public static Set<String> findSymbols(List<SheetRow> lines) {
    List<SheetRow> first = lines.subList(0, Math.min(lines.size(), SAMPLE_LINES));
    Set<String> signs = new TreeSet<>();
    int signed = 0;
    for (SheetRow row : first) {
      List<String> cells = row.cells().stream().filter(cell -> !cell.isEmpty()).toList();
      // Those at the sides may have the row's name.
      List<String> inner =
          cells.size() < MIN_SYMBOLS + 2 ? List.of() : cells.subList(1, cells.size() - 1);
      Set<String> kinds = new HashSet<>(inner);
      if (!kinds.isEmpty()
          && kinds.size() <= MAX_KINDS
          && kinds.stream().allMatch(sign -> sign.length() == 1)) {
        signed++;
        signs.addAll(kinds);
      }
    }
    return signed > 2 && 2 * signed > first.size() && signs.size() <= MAX_KINDS ? signs : Set.of();
  }

  /** Whether its digits cannot be the numbers of seats: 1 2 3 can, 0 and 1 cannot. */
  static boolean hasNoNumbers(List<SheetRow> lines) {
    Set<String> signs = findSymbols(lines);
    return !signs.isEmpty() && (signs.size() < MAX_KINDS || signs.contains("0"));
  }

  /**
   * The plan with numbers from the left where one sign, such as x, can only be a seat; else null.
   */
  public static @Nullable List<SheetRow> numberSeats(List<SheetRow> lines) {
    Set<String> signs = findSymbols(lines);
    if (signs.size() != 1 || SeatRangeCell.isNumber(signs.iterator().next())) {
      return null;
    }
    List<SheetRow> numbered = new ArrayList<>();
    for (SheetRow row : lines) {
      List<String> cells = new ArrayList<>();
      int seats = 0;
      for (String cell : row.cells()) {
        cells.add(signs.contains(cell) ? Integer.toString(++seats) : cell);
      }
      numbered.add(new SheetRow(row.number(), cells));
    }
    return numbered;
  }
}
