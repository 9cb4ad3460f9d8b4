package io.seatkeeper.server.charts.spreadsheetplan;

import io.seatkeeper.server.charts.spreadsheetplan.SpreadsheetSeatPlanRow.Cell;
import io.seatkeeper.server.charts.spreadsheetplan.SpreadsheetSeatPlanRow.Role;
import io.seatkeeper.server.sheets.values.SeatListColumnMapping;
import io.seatkeeper.server.sheets.values.SheetRow;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A plan drawn in a spreadsheet: a seat's number or a mark in each cell, empty cells for aisles,
 * the row's name beside its seats, and the names of sections above their rows.
 */
public final class SpreadsheetSeatPlan {
  private static final int SAMPLE_LINES = 200;

  /** Fewer could be a legend's prices, or the extra cells of a list. */
  private static final int MIN_SEATS = 3;

  /** A seat, at its line and column of the sheet. */
  public record Place(
      int line, int column, String section, String row, String seat, boolean accessible) {}

  private final List<Place> places = new ArrayList<>();
  private final Map<Integer, BitSet> rowCells = new HashMap<>();
  private final Map<String, Integer> countedRows = new HashMap<>();
  private final Set<String> usedHeadings = new HashSet<>();
  private final List<String> sectionHeadings = new ArrayList<>();
  private final PlanFindings findings;
  private final boolean hasMarks;
  private final NavigableMap<Integer, Cell> sections = new TreeMap<>();
  private List<Cell> headings = List.of();
  private int placesBeforeSection;
  private String title = "";
  private String stage = "";
  private int stageLine = -1;

  private SpreadsheetSeatPlan(boolean hasMarks) {
    this.hasMarks = hasMarks;
    this.findings = new PlanFindings(hasMarks);
  }

  /**
   * Whether rows form a plan, in which a mark repeats or numbers continue from cell to cell.
   *
   * @param header the line that would be a list's header; null for none
   */
  public static boolean isPlan(List<SheetRow> lines, @Nullable SheetRow header) {
    MarkedSeatPlan marks = MarkedSeatPlan.find(lines);
    if (marks != null) {
      return marks.isClear(lines) && marks.hasRowWiderThan(header);
    }
    int numberedRows = 0;
    int countingRows = 0;
    boolean isWide = false;
    boolean endsWithSums = false;
    for (SheetRow row : lines.subList(0, Math.min(lines.size(), SAMPLE_LINES))) {
      SpreadsheetSeatPlanRow line = SpreadsheetSeatPlanRow.of(row);
      int pairs = line.numberedCells().size() - 1;
      int steps = line.countConsecutiveNumbers();
      boolean counts = steps > 1 && 2 * steps >= pairs;
      numberedRows += pairs > 1 ? 1 : 0;
      countingRows += counts ? 1 : 0;
      isWide |= steps > 2 && isWiderThan(line, header);
      endsWithSums = pairs > 1 ? !counts && line.repeatsNumbers() : endsWithSums;
    }
    return isWide
        && countingRows > 1
        && 4 * countingRows >= 3 * (endsWithSums ? numberedRows - 1 : numberedRows)
        && !MarkedSeatPlan.hasNoNumbers(lines);
  }

  /** Whether a line has more seats than a list's header explains. */
  static boolean isWiderThan(SpreadsheetSeatPlanRow line, @Nullable SheetRow header) {
    List<Cell> seats = line.seats();
    return seats.size() >= MIN_SEATS
        && (header == null
            || line.filled().getLast().column() > header.width()
            || seats.stream().filter(seat -> header.cell(seat.column()).isEmpty()).count()
                >= MIN_SEATS);
  }

  /**
   * Reads a plan.
   *
   * @param asks whether printed numbers that do not fit the marks are an error. Otherwise such a
   *     plan is numbered from the left, with a note
   * @param hasTotals whether last numbers that may be seats or the rows' totals are totals
   */
  public static SpreadsheetSeatPlan of(List<SheetRow> sheet, boolean asks, boolean hasTotals) {
    SpreadsheetSeatPlan plan = read(sheet, true, hasTotals);
    if (asks || !plan.hasMarks || plan.findings.ambiguities().isEmpty()) {
      return plan;
    }
    SpreadsheetSeatPlan countedPlan = read(sheet, false, hasTotals);
    countedPlan.findings.addIgnoredNumbers(plan.findings.ambiguities().getFirst());
    return countedPlan;
  }

  private static SpreadsheetSeatPlan read(
      List<SheetRow> sheet, boolean usesRulers, boolean hasTotals) {
    MarkedSeatPlan marks = MarkedSeatPlan.find(sheet);
    SpreadsheetSeatPlan plan = new SpreadsheetSeatPlan(marks != null);
    List<SpreadsheetSeatPlanRow> lines =
        marks == null ? sheet.stream().map(SpreadsheetSeatPlanRow::of).toList() : marks.read(sheet);
    plan.assignRoles(lines, usesRulers, hasTotals);
    plan.read(lines);
    return plan;
  }

  private void assignRoles(
      List<SpreadsheetSeatPlanRow> lines, boolean usesRulers, boolean hasTotals) {
    PlanNumberLines.skipSummaries(lines, findings);
    Set<Integer> headedColumns = PlanSideColumns.findHeaded(lines);
    if (hasMarks) {
      PlanInlineNumbers.numberEnclosedMarks(lines, findings);
      PlanInlineNumbers.numberFromFirst(lines, headedColumns, findings);
      PlanRowLabels.mark(lines, headedColumns, findings);
      PlanInlineNumbers.markNumberedSeats(lines);
      PlanSideColumns.skip(lines, headedColumns, hasTotals, findings);
      PlanSeatNumbers.assign(lines, usesRulers, findings);
    } else {
      PlanRowLabels.mark(lines, headedColumns, findings);
      PlanSideColumns.skip(lines, headedColumns, hasTotals, findings);
      PlanNumberLines.skipRulers(lines, findings);
    }
  }

  private void read(List<SpreadsheetSeatPlanRow> lines) {
    Map<SpreadsheetSeatPlanRow, BitSet> columnsByRow = new HashMap<>();
    for (List<SpreadsheetSeatPlanRow> band : SpreadsheetSeatPlanRow.bands(lines)) {
      BitSet columns = new BitSet();
      for (SpreadsheetSeatPlanRow row : band) {
        row.seats().forEach(seat -> columns.set(seat.column()));
        columnsByRow.put(row, columns);
      }
    }
    for (SpreadsheetSeatPlanRow line : lines) {
      BitSet columns = columnsByRow.get(line);
      if (isTotal(line)) {
        findings.addUnreadNumbers("line " + line.number());
      } else if (columns == null) {
        readHeadings(line);
      } else {
        readSeatRow(line, columns);
      }
    }
    headings.forEach(heading -> findings.addUnread(heading.text()));
    sectionHeadings.stream()
        .filter(text -> !usedHeadings.contains(text))
        .forEach(findings::addUnread);
  }

  /** Whether a line has only a word and the number of seats above it. */
  private boolean isTotal(SpreadsheetSeatPlanRow line) {
    List<Cell> cells = line.filled();
    return cells.size() == 2
        && !cells.getFirst().isNumbered()
        && PlanWords.rowName(cells.getFirst().text()).length() > 2
        && cells.getLast().isPlainNumber()
        && cells.getLast().number() > MIN_SEATS
        && (cells.getLast().number() == places.size()
            || cells.getLast().number() == places.size() - placesBeforeSection);
  }

  private void readHeadings(SpreadsheetSeatPlanRow line) {
    List<Cell> cells = line.filled().stream().filter(cell -> cell.role() != Role.SKIPPED).toList();
    if (cells.size() > 2
        && cells.stream()
            .allMatch(
                cell -> cell.text().length() == 1 && cell.text().equals(cells.getFirst().text()))) {
      findings.addUnread(cells.getFirst().text() + " (line " + line.number() + ")");
      return;
    }
    boolean hasRowCaption =
        cells.stream()
            .anyMatch(cell ->
                SeatListColumnMapping.meaningOf(cell.text()) == SeatListColumnMapping.Column.ROW);
    List<Cell> texts = new ArrayList<>();
    boolean isStage = false;
    for (Cell cell : cells) {
      if (PlanWords.isStage(cell.text())) {
        stageLine = line.number();
        stage = cell.text();
        isStage = true;
      } else if (!PlanWords.isPassage(cell.text())
          && !(hasRowCaption && PlanWords.isCaption(cell.text()))) {
        texts.add(cell);
      }
    }
    if (isStage || !texts.isEmpty()) {
      for (Cell heading : headings) {
        if (title.isEmpty() && places.isEmpty()) {
          title = heading.text();
        } else {
          findings.addUnread(heading.text());
        }
      }
      headings = texts;
    }
  }

  private void startSections(List<Cell> names) {
    sections.clear();
    names.forEach(name -> sections.put(name.column(), name));
    placesBeforeSection = places.size();
    names.forEach(name -> sectionHeadings.add(name.text()));
  }

  private void readSeatRow(SpreadsheetSeatPlanRow line, BitSet occupiedColumns) {
    if (!headings.isEmpty()) {
      startSections(headings);
      headings = List.of();
    }
    line.cells(Role.TEXT).forEach(cell -> readSideText(line, cell));
    Map<String, String> rowNames = new HashMap<>();
    Set<String> names = new HashSet<>();
    int first = places.size();
    for (PlanBlocks.Run run : new PlanBlocks(sections, occupiedColumns).runsOf(line)) {
      Cell heading = run.section();
      Cell label = run.row();
      String section = heading == null ? "" : heading.text();
      String name = label == null ? line.seatPrefix() : PlanWords.rowName(label.text());
      String row = name.isEmpty() ? rowNames.computeIfAbsent(section, this::nextRowNumber) : name;
      usedHeadings.add(section);
      names.add(name);
      for (Cell seat : run.seats()) {
        String seatName = seat.letters().equals(row) ? seat.name() : seat.letters() + seat.name();
        places.add(
            new Place(line.number(), seat.column(), section, row, seatName, seat.accessible()));
      }
    }
    line.cells(Role.ROW_LABEL).stream()
        .filter(label -> !names.contains(PlanWords.rowName(label.text())))
        .forEach(label -> findings.addUnread(label.text() + " (line " + line.number() + ")"));
    if (hasMarks) {
      checkForTwins(places.subList(first, places.size()));
    }
    if (hasMarks || places.size() - first >= MIN_SEATS) {
      BitSet columns = rowCells.computeIfAbsent(line.number(), _ -> new BitSet());
      line.filled().stream()
          .filter(cell -> cell.isSeat() || cell.role() == Role.ROW_LABEL)
          .forEach(cell -> columns.set(cell.column()));
    }
  }

  /** The usual advice, to relabel one seat, does not help where a ruler repeats for each block. */
  private void checkForTwins(List<Place> ofLine) {
    Set<List<String>> labels = new HashSet<>();
    for (Place place : ofLine) {
      if (!place.seat().isEmpty()
          && !labels.add(List.of(place.section(), place.row(), place.seat()))) {
        findings.addAmbiguity(
            place.line(),
            "Row "
                + place.row()
                + " has seat "
                + place.seat()
                + " twice. Correct the numbers, or write a section name above each block.");
        return;
      }
    }
  }

  /** Takes a text in a row's line: before the row it names the section. */
  private void readSideText(SpreadsheetSeatPlanRow line, Cell cell) {
    if (PlanWords.isPassage(cell.text())) {
      return;
    }
    if (cell.equals(line.filled().getFirst())
        && Character.isLetter(cell.text().codePointAt(0))
        && !PlanWords.isStage(cell.text())) {
      startSections(List.of(cell));
    } else {
      findings.addUnread(cell.text() + " (line " + line.number() + ")");
    }
  }

  private String nextRowNumber(String section) {
    findings.addCountedRow();
    return countedRows.merge(section, 1, Integer::sum).toString();
  }

  /** Whether a cell is certainly a seat or a row label, and so no part of a legend. */
  public boolean isPartOfRow(int line, int column) {
    BitSet columns = rowCells.get(line);
    return columns != null && columns.get(column);
  }

  /** Whether a text could be a seat's number or a row's name. */
  public static boolean isSeatOrRow(String text) {
    return Cell.of(0, text).isNumbered() || PlanWords.isRowName(text);
  }

  /** The seats, line by line from the left. */
  public List<Place> places() {
    return places;
  }

  public PlanFindings findings() {
    return findings;
  }

  /** Returns the text above everything else; empty if there is none. */
  public String title() {
    return title;
  }

  /** Returns the stage's label; empty if there is none. */
  public String stage() {
    return stage;
  }

  /** The line that has the stage; -1 for none. */
  public int stageLine() {
    return stageLine;
  }
}
