package io.seatkeeper.server.charts.spreadsheetplan;

import io.seatkeeper.server.charts.spreadsheetplan.SpreadsheetSeatPlanRow.Cell;
import io.seatkeeper.server.charts.spreadsheetplan.SpreadsheetSeatPlanRow.Role;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Gives the marks of a plan the seat numbers that are printed above, below or beside them. */
final class PlanSeatNumbers {
  /** A heading separates a ruler from rows more than any number of empty lines. */
  private static final int HEADING_DISTANCE = 10_000;

  /**
   * A ruler, or else adjacent rows of marks.
   *
   * @param start its position down the sheet, in which headings count as many lines
   */
  private record Part(@Nullable PlanRuler ruler, List<SpreadsheetSeatPlanRow> rows, long start) {
    long distanceTo(Part other) {
      return Math.max(other.start - start - rows.size(), start - other.start - other.rows.size());
    }
  }

  private final List<Part> parts = new ArrayList<>();
  private final List<PlanRuler> rulers = new ArrayList<>();
  private final Set<PlanRuler> used = new HashSet<>();
  private final PlanFindings findings;

  private PlanSeatNumbers(PlanFindings findings) {
    this.findings = findings;
  }

  /** Turns each mark into a seat. Without printed numbers, seats count from the left. */
  static void assign(
      List<SpreadsheetSeatPlanRow> lines, boolean usesRulers, PlanFindings findings) {
    PlanSeatNumbers numbers = new PlanSeatNumbers(findings);
    numbers.split(lines);
    List<Part> parts = numbers.parts;
    boolean areBelow =
        !parts.isEmpty() && parts.getFirst().ruler() == null && parts.getLast().ruler() != null;
    List<Part> usable = parts.stream().filter(part -> usesRulers || part.ruler() == null).toList();
    numbers.labelParts(areBelow ? usable.reversed() : usable);
    numbers.reportRulers();
  }

  private void split(List<SpreadsheetSeatPlanRow> lines) {
    PlanRuler.SeatColumns columns = PlanRuler.SeatColumns.of(lines);
    long offset = 0;
    for (SpreadsheetSeatPlanRow line : lines) {
      long position = offset + line.number();
      Part last = parts.isEmpty() ? null : parts.getLast();
      if (line.has(Role.MARK)) {
        if (last == null || last.ruler() != null || last.start() + last.rows().size() != position) {
          parts.add(new Part(null, new ArrayList<>(), position));
        }
        parts.getLast().rows().add(line);
      } else if (!line.isRow()) {
        PlanRuler ruler = PlanRuler.of(line, columns);
        if (ruler != null) {
          rulers.add(ruler);
          parts.add(new Part(ruler, List.of(line), position));
        } else if (line.cells(Role.TEXT).stream()
            .map(Cell::text)
            .anyMatch(text -> !PlanWords.isPassage(text) && !PlanWords.isStage(text))) {
          offset += HEADING_DISTANCE;
        }
      }
    }
  }

  /** Labels the rows, given in the order in which rulers precede their rows. */
  private void labelParts(List<Part> parts) {
    Part before = null;
    for (int i = 0; i < parts.size(); i++) {
      Part part = parts.get(i);
      if (part.ruler() != null) {
        before = part;
        continue;
      }
      int end = i;
      while (end + 1 < parts.size() && isSameSection(parts.get(end), parts.get(end + 1))) {
        end++;
      }
      Part after =
          end + 1 < parts.size() && parts.get(end + 1).ruler() != null ? parts.get(end + 1) : null;
      // A ruler with rows behind it is theirs.
      boolean isSpare = end + 2 >= parts.size() || parts.get(end + 2).ruler() != null;
      // One amid a section's rows serves both sides, unless the section has another before them.
      boolean isShared =
          after != null
              && after.distanceTo(part) < HEADING_DISTANCE
              && (before == null
                  || (used.contains(before.ruler())
                      && before.distanceTo(part) >= HEADING_DISTANCE
                      && !isSpare
                      && isSameSection(after, parts.get(end + 2))));
      for (int partIndex = i; partIndex <= end; partIndex++) {
        Part rows = parts.get(partIndex);
        boolean takesAfter =
            isShared
                || (after != null
                    && before != null
                    && isSpare
                    && partIndex == end
                    && after.distanceTo(rows) < before.distanceTo(rows));
        Part choice = takesAfter ? after : before;
        Part other = takesAfter ? before : isSpare ? after : null;
        rows.rows()
            .forEach(row ->
                label(
                    row,
                    choice == null ? null : choice.ruler(),
                    other == null ? null : other.ruler()));
      }
      i = end;
    }
  }

  private static boolean isSameSection(Part rows, Part next) {
    return next.ruler() == null && rows.distanceTo(next) < HEADING_DISTANCE;
  }

  /**
   * Labels one row.
   *
   * @param fallback a second ruler, for the columns that the first one lacks
   */
  private void label(
      SpreadsheetSeatPlanRow row, @Nullable PlanRuler ruler, @Nullable PlanRuler fallback) {
    List<Cell> cells = row.filled();
    boolean isInferred = false;
    boolean isLabelled = false;
    for (int i = 0; ruler != null && i < cells.size(); i++) {
      Cell mark = cells.get(i);
      if (mark.role() != Role.MARK) {
        continue;
      }
      int column = mark.column();
      PlanRuler source =
          fallback != null && ruler.printedAt(column) == null && fallback.printedAt(column) != null
              ? fallback
              : ruler;
      Cell label = source.labelAt(column);
      if (label != null) {
        cells.set(i, mark.labelledAs(label));
        used.add(source);
        isLabelled = true;
        isInferred |= source.printedAt(column) == null;
      }
    }
    if (isInferred) {
      findings.addInferredSeats(row.number());
    }
    if (!isLabelled) {
      countFromLeft(row);
    } else if (row.has(Role.MARK)) {
      findings.addAmbiguity(
          row.number(),
          "The seat in column "
              + (row.cells(Role.MARK).getFirst().column() + 1)
              + " has no number, unlike the others in its row. Write its number in its cell, or"
              + " above it with the other numbers.");
    }
  }

  private void countFromLeft(SpreadsheetSeatPlanRow row) {
    List<Cell> cells = row.filled();
    int count = 0;
    for (int i = 0; i < cells.size(); i++) {
      Cell cell = cells.get(i);
      if (cell.role() == Role.MARK) {
        cells.set(i, cell.labelledAs(Cell.of(cell.column(), Integer.toString(++count))));
      } else if (cell.role() == Role.SEAT && cell.isPlainNumber() && cell.number() == count + 1) {
        count++;
      }
    }
    findings.addCountedSeats(row.number());
  }

  private void reportRulers() {
    Map<String, Long> texts =
        rulers.stream()
            .flatMap(ruler -> ruler.line().filled().stream())
            .collect(Collectors.groupingBy(Cell::text, Collectors.counting()));
    for (int i = 0; i < rulers.size(); i++) {
      PlanRuler ruler = rulers.get(i);
      SpreadsheetSeatPlanRow line = ruler.line();
      boolean isCopy =
          IntStream.of(i - 1, i + 1)
              .filter(other -> other >= 0 && other < rulers.size())
              .mapToObj(rulers::get)
              .anyMatch(other -> used.contains(other) && ruler.isPartOf(other));
      if (used.contains(ruler) || isCopy) {
        findings.addRuler(line.number());
      } else {
        findings.addUnreadRuler(line.number());
      }
      line.setRole(
          cell ->
              ruler.printedAt(cell.column()) != null
                  || cell.isNumbered()
                  || cell.text().length() == 1
                  || PlanWords.isCaption(cell.text()),
          Role.SKIPPED);
      // A text that every ruler has is a caption; any other may name a section or the stage.
      for (Cell cell : line.cells(Role.TEXT)) {
        if (texts.getOrDefault(cell.text(), 0L) >= rulers.size()
            && !PlanWords.isStage(cell.text())) {
          line.setRole(cell::equals, Role.SKIPPED);
          findings.addUnread(cell.text());
        }
      }
    }
  }
}
