package io.seatkeeper.server.charts.spreadsheetplan;

import io.seatkeeper.server.charts.spreadsheetplan.SpreadsheetSeatPlanRow.Cell;
import io.seatkeeper.server.charts.spreadsheetplan.SpreadsheetSeatPlanRow.Role;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Decides which cells of a plan name its rows. */
final class PlanRowLabels {
  private PlanRowLabels() {}

  /** Gives them their role: first labels in a series, then short names, then any other word. */
  static void mark(
      List<SpreadsheetSeatPlanRow> lines, Set<Integer> excludedColumns, PlanFindings findings) {
    List<List<SpreadsheetSeatPlanRow>> bands = SpreadsheetSeatPlanRow.bands(lines);
    PlanLabelSeries.mark(bands, excludedColumns);
    Set<Integer> columns = new HashSet<>();
    for (List<SpreadsheetSeatPlanRow> band : bands) {
      for (SpreadsheetSeatPlanRow row : band) {
        markShortName(row);
        row.cells(Role.ROW_LABEL).forEach(label -> columns.add(label.column()));
      }
    }
    bands.forEach(band -> markWords(band, columns, findings));
    for (int i = 1; i + 1 < lines.size(); i++) {
      skipEmptyRow(lines.subList(i - 1, i + 2), findings);
    }
  }

  /** Whether a cell names a row by its text alone, as B and R7 do. */
  static boolean isNameInLetters(Cell cell, String seatPrefix) {
    return cell.role() != Role.MARK
        && cell.role() != Role.SKIPPED
        && (cell.isNumbered()
            ? !cell.letters().isEmpty() && !cell.letters().equals(seatPrefix)
            : cell.role() != Role.SEAT)
        && PlanWords.isRowName(cell.text())
        && !PlanWords.isCaption(cell.text());
  }

  /** A name outside a series counts if it leads the row or the row has no other. */
  private static void markShortName(SpreadsheetSeatPlanRow row) {
    List<Cell> cells = row.filled();
    String prefix = row.seatPrefix();
    boolean hasLabel = row.has(Role.ROW_LABEL);
    int name = -1;
    for (int i = 0; i < cells.size(); i++) {
      Cell cell = cells.get(i);
      if (cell.role() == Role.ROW_LABEL) {
        return;
      }
      if (isNameInLetters(cell, prefix)) {
        name = name < 0 ? i : name;
      } else if (cell.isSeat() && (hasLabel || name >= 0)) {
        break;
      }
    }
    if (name >= 0) {
      String text = cells.get(name).text();
      row.setRole(
          cell -> cell.text().equals(text) && isNameInLetters(cell, prefix), Role.ROW_LABEL);
    }
  }

  /**
   * A word names its row if it stands where other rows have their labels, or if each row has its
   * own. Before unnamed rows, it names their section.
   */
  private static void markWords(
      List<SpreadsheetSeatPlanRow> band, Set<Integer> columns, PlanFindings findings) {
    List<String> words = band.stream().map(row -> wordOf(row, columns)).toList();
    // Two numbered lines are more likely two sections with one row each.
    int minRows = band.getFirst().has(Role.MARK) ? 2 : 3;
    boolean hasEachItsOwn =
        band.size() >= minRows
            && !words.contains("")
            && new HashSet<>(words).size() == words.size();
    for (int i = 0; i < band.size(); i++) {
      SpreadsheetSeatPlanRow row = band.get(i);
      String word = words.get(i);
      boolean isInLabelColumn =
          row.filled().stream()
              .anyMatch(cell -> cell.text().equals(word) && columns.contains(cell.column()));
      if (!word.isEmpty()
          && !startsSection(band, words, i)
          && !numbersAisles(band, i)
          && (hasEachItsOwn || isInLabelColumn)) {
        row.setRole(cell -> cell.text().equals(word), Role.ROW_LABEL);
        findings.addRowWord(word);
      }
    }
  }

  private static boolean startsSection(
      List<SpreadsheetSeatPlanRow> band, List<String> words, int at) {
    boolean repeatsAbove = at > 0 && words.get(at - 1).equals(words.get(at));
    if (repeatsAbove || at + 1 == band.size()) {
      return repeatsAbove;
    }
    SpreadsheetSeatPlanRow next = band.get(at + 1);
    boolean isRuler =
        at > 0 && at + 2 == band.size() && next.spans(band.get(at)) && next.spans(band.get(at - 1));
    return words.get(at + 1).equals(words.get(at))
        || (words.get(at + 1).isEmpty() && !isNamed(next) && !isRuler);
  }

  /** A first line that counts across the aisles numbers the columns, whatever its caption. */
  private static boolean numbersAisles(List<SpreadsheetSeatPlanRow> band, int at) {
    if (at > 0 || band.size() == 1 || band.getFirst().has(Role.MARK)) {
      return false;
    }
    BitSet aisles = new BitSet();
    List<Cell> seats = band.get(1).seats();
    for (int next = 1; next + 1 < seats.size(); next++) {
      if (seats.get(next).touches(seats.get(next + 1))) {
        aisles.set(seats.get(next - 1).column() + 1, seats.get(next).column());
      }
    }
    band.subList(1, band.size())
        .forEach(row -> row.filled().forEach(cell -> aisles.clear(cell.column())));
    return band.getFirst().seats().stream().anyMatch(seat -> aisles.get(seat.column()));
  }

  static boolean isNamed(SpreadsheetSeatPlanRow row) {
    return row.has(Role.ROW_LABEL) || !row.seatPrefix().isEmpty();
  }

  /** The text that could name an unnamed row; empty for none. */
  private static String wordOf(SpreadsheetSeatPlanRow row, Set<Integer> columns) {
    if (isNamed(row)) {
      return "";
    }
    Cell first = row.filled().getFirst();
    return Stream.concat(
            row.cells(Role.TEXT).stream().filter(cell -> columns.contains(cell.column())),
            Stream.of(first).filter(cell -> cell.role() == Role.TEXT && !cell.isNumbered()))
        .map(Cell::text)
        .filter(text -> text.codePoints().anyMatch(Character::isLetterOrDigit))
        .filter(text ->
            !PlanWords.isCaption(text) && !PlanWords.isPassage(text) && !PlanWords.isStage(text))
        .findFirst()
        .orElse("");
  }

  /** A label that continues the rows above and below it is a row without seats, not a heading. */
  private static void skipEmptyRow(List<SpreadsheetSeatPlanRow> triple, PlanFindings findings) {
    SpreadsheetSeatPlanRow line = triple.get(1);
    if (line.filled().isEmpty() || line.filled().size() > 2 || line.has(Role.ROW_LABEL)) {
      return;
    }
    List<Cell> labelsAbove = triple.getFirst().cells(Role.ROW_LABEL);
    List<Cell> labelsBelow = triple.getLast().cells(Role.ROW_LABEL);
    String text = line.filled().getFirst().text();
    if (!labelsAbove.isEmpty()
        && !labelsBelow.isEmpty()
        && line.filled().getLast().text().equals(text)
        && PlanWords.distance(labelsAbove.getFirst().text(), text) == 1
        && PlanWords.distance(labelsAbove.getFirst().text(), labelsBelow.getFirst().text()) == 2
        && PlanWords.distance(text, labelsBelow.getFirst().text()) == 1) {
      line.setRole(_ -> true, Role.SKIPPED);
      findings.addUnread(text + " (line " + line.number() + ")");
    }
  }
}
