package io.seatkeeper.server.charts.spreadsheetplan;

import io.seatkeeper.server.charts.spreadsheetplan.SpreadsheetSeatPlanRow.Cell;
import io.seatkeeper.server.charts.spreadsheetplan.SpreadsheetSeatPlanRow.Role;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Assigns the seats of one line to rows and sections, for blocks that stand side by side. */
final class PlanBlocks {
  /**
   * Seats without a gap between them.
   *
   * @param row the label's cell; null if the line has none
   * @param section the heading's cell; null if there is none
   */
  record Run(List<Cell> seats, @Nullable Cell row, @Nullable Cell section) {}

  private final NavigableMap<Integer, Cell> headings;

  /** The columns in which any row below the headings has a seat. */
  private final BitSet occupied;

  PlanBlocks(NavigableMap<Integer, Cell> headings, BitSet occupied) {
    this.headings = headings;
    this.occupied = occupied;
  }

  List<Run> runsOf(SpreadsheetSeatPlanRow line) {
    List<Run> runs = new ArrayList<>();
    List<List<Cell>> groups = new ArrayList<>();
    Cell left = null;
    for (Cell cell : line.filled()) {
      if (cell.isSeat()) {
        if (groups.isEmpty() || !groups.getLast().getLast().touches(cell)) {
          groups.add(new ArrayList<>());
        }
        groups.getLast().add(cell);
      } else if (cell.role() == Role.ROW_LABEL && !groups.isEmpty()) {
        assign(groups, left, cell, cell.equals(lastOf(line)), runs);
        groups = new ArrayList<>();
        left = cell;
      } else if (cell.role() == Role.ROW_LABEL && (left == null || !runs.isEmpty())) {
        left = cell;
      }
    }
    assign(groups, left, null, true, runs);
    return runs;
  }

  /** The first label behind all seats; null if there is none. */
  private static @Nullable Cell lastOf(SpreadsheetSeatPlanRow line) {
    Cell last = null;
    for (Cell cell : line.filled().reversed()) {
      if (cell.isSeat()) {
        break;
      }
      last = cell.role() == Role.ROW_LABEL ? cell : last;
    }
    return last;
  }

  /** Assigns the runs between two labels. */
  private void assign(
      List<List<Cell>> groups,
      @Nullable Cell left,
      @Nullable Cell right,
      boolean isLast,
      List<Run> runs) {
    if (groups.isEmpty()) {
      return;
    }
    NavigableMap<Integer, Cell> nearHeadings =
        headings.subMap(
            left == null ? 0 : left.column(),
            true,
            right == null ? Integer.MAX_VALUE : right.column(),
            false);
    List<@Nullable Cell> sections = new ArrayList<>();
    for (int i = 0; i < groups.size(); i++) {
      sections.add(sectionOf(groups, i, nearHeadings.isEmpty() ? headings : nearHeadings));
    }
    int splitIndex = groups.size();
    if (left == null) {
      splitIndex = 0;
    } else if (right != null) {
      boolean startsWithLabel = runs.isEmpty() || isLeftOfItsSeats(runs.getFirst());
      boolean mayBeSide = isLast && startsWithLabel;
      boolean isTwoBlocks =
          left.isNumbered() == right.isNumbered()
              && (!Objects.equals(sections.getFirst(), sections.getLast()) || repeatsSeats(groups));
      if (!mayBeSide || isTwoBlocks) {
        splitIndex = widestGap(groups, left, right, startsWithLabel, isTwoBlocks && isLast);
      }
    }
    for (int i = 0; i < groups.size(); i++) {
      runs.add(new Run(groups.get(i), i < splitIndex ? left : right, sections.get(i)));
    }
  }

  private static boolean isLeftOfItsSeats(Run run) {
    Cell row = run.row();
    return row != null && row.column() < run.seats().getFirst().column();
  }

  private static boolean repeatsSeats(List<List<Cell>> runs) {
    Set<String> names = new HashSet<>();
    return !runs.stream()
        .flatMap(List::stream)
        .allMatch(seat -> names.add(seat.letters() + seat.name()));
  }

  /**
   * Returns how many runs belong to the left label.
   *
   * @param prefersLeft whether labels precede their seats, which decides ties
   * @param isInside whether each label has some of the runs
   */
  private static int widestGap(
      List<List<Cell>> runs, Cell left, Cell right, boolean prefersLeft, boolean isInside) {
    int best = prefersLeft ? runs.size() : 0;
    int maxGap = 0;
    for (int i = isInside ? 1 : 0; i <= runs.size() - (isInside ? 1 : 0); i++) {
      int from = i == 0 ? left.column() : runs.get(i - 1).getLast().column();
      int to = i == runs.size() ? right.column() : runs.get(i).getFirst().column();
      if (to - from > maxGap || (to - from == maxGap && prefersLeft)) {
        maxGap = to - from;
        best = i;
      }
    }
    return best;
  }

  /** A short row may be closer to the next block's heading, so its own block's comes first. */
  private @Nullable Cell sectionOf(
      List<List<Cell>> runs, int at, NavigableMap<Integer, Cell> candidates) {
    int from = runs.get(at).getFirst().column();
    int to = runs.get(at).getLast().column();
    int blockStart = occupied.previousClearBit(from) + 1;
    int blockEnd = occupied.nextClearBit(to) - 1;
    boolean isAlone =
        (at == 0 || runs.get(at - 1).getLast().column() < blockStart)
            && (at + 1 == runs.size() || runs.get(at + 1).getFirst().column() > blockEnd);
    Integer first = candidates.ceilingKey(blockStart);
    Integer second = first == null ? null : candidates.higherKey(first);
    return isAlone && (second == null || second > blockEnd)
        ? nearest(candidates, blockStart, blockEnd)
        : nearest(candidates, from, to);
  }

  private static @Nullable Cell nearest(NavigableMap<Integer, Cell> candidates, int from, int to) {
    Map.Entry<Integer, Cell> before = candidates.lowerEntry(from);
    Map.Entry<Integer, Cell> next = candidates.ceilingEntry(from);
    if (before == null || next == null) {
      return before != null ? before.getValue() : next != null ? next.getValue() : null;
    }
    return from - before.getKey() <= next.getKey() - to ? before.getValue() : next.getValue();
  }
}
