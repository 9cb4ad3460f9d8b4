package io.seatkeeper.server.cells;

import io.seatkeeper.server.cells.SpreadsheetSeatPlanRow.Cell;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A plan drawn in a spreadsheet: a seat's number in each cell, empty cells for aisles, the row's
 * name at the side, and the names of sections above their rows.
 */
public final class SpreadsheetSeatPlan {
  private static final int SAMPLE_LINES = 200;

  /** Up to LXXXIX. */
  private static final String ROMAN = "(?=[IVXL]{4})(?:XL|L?X{0,3})(?:IX|IV|V?I{0,3})";

  private static final Pattern ROW =
      Pattern.compile(
          "(?iu)"
              + SeatPhrase.ROW
              + "[ .:]*([\\p{L}\\d]{1,4}|"
              + ROMAN
              + ")|r(\\d{1,3})|(\\p{L}{1,3}|"
              + ROMAN
              + ")");
  private static final Set<String> STAGE =
      Set.of(
          "stage",
          "screen",
          "buhne",
          "leinwand",
          "scene",
          "ecran",
          "escenario",
          "pantalla",
          "palco",
          "palcoscenico",
          "schermo",
          "podium");

  /** Labels between rows that do not name a section. */
  private static final Set<String> PASSAGE_WORDS =
      Set.of(
          "aisle",
          "gangway",
          "exit",
          "entrance",
          "door",
          "stairs",
          "gang",
          "ausgang",
          "eingang",
          "treppe",
          "allee",
          "sortie",
          "entree",
          "pasillo",
          "salida",
          "entrada",
          "corridoio",
          "uscita",
          "ingresso");

  /** A seat, at its line and column of the sheet. */
  public record Place(
      int line, int column, String section, String row, String seat, boolean accessible) {}

  private final List<Place> places = new ArrayList<>();
  private final List<String> ignoredTexts = new ArrayList<>();
  private final Map<String, Integer> countedRows = new HashMap<>();
  private List<Cell> sections = List.of();
  private List<Cell> headings = List.of();
  private String title = "";
  private String stage = "";
  private int stageLine = -1;

  private SpreadsheetSeatPlan() {}

  /**
   * Whether rows form a plan, in which numbers continue from cell to cell.
   *
   * @param minWidth the minimum width that distinguishes a plan from a list
   */
  public static boolean isPlan(List<SheetRow> lines, int minWidth) {
    int numbered = 0;
    int counting = 0;
    boolean isWide = false;
    for (SheetRow each : lines.subList(0, Math.min(lines.size(), SAMPLE_LINES))) {
      SpreadsheetSeatPlanRow line = SpreadsheetSeatPlanRow.of(each);
      int pairs = line.numberedCells().size() - 1;
      int steps = line.countConsecutiveNumbers();
      numbered += pairs > 1 ? 1 : 0;
      counting += steps > 1 && 2 * steps >= pairs ? 1 : 0;
      isWide |= steps > 2 && each.width() >= minWidth;
    }
    return isWide
        && counting > 1
        && 4 * counting >= 3 * numbered
        && !SymbolSeatPlan.hasNoNumbers(lines);
  }

  public static SpreadsheetSeatPlan of(List<SheetRow> sheet) {
    SpreadsheetSeatPlan plan = new SpreadsheetSeatPlan();
    List<SpreadsheetSeatPlanRow> lines =
        PlanSideColumns.remove(
            sheet.stream().map(SpreadsheetSeatPlanRow::of).toList(), plan.ignoredTexts::add);
    List<SpreadsheetSeatPlanRow> rows = lines.stream().filter(SpreadsheetSeatPlan::isRow).toList();
    Set<Integer> sides =
        new HashSet<>(
            List.of(
                SpreadsheetSeatPlanRow.findRowNumberColumn(rows, true),
                SpreadsheetSeatPlanRow.findRowNumberColumn(rows, false)));
    boolean areNamed =
        rows.stream().filter(row -> rowNameOf(row, sides).isEmpty()).count() * 2 < rows.size();
    for (SpreadsheetSeatPlanRow line : lines) {
      if (!isRow(line)) {
        plan.readHeadings(line);
      } else if (areNamed
          && rowNameOf(line, sides).isEmpty()
          && (line.equals(rows.getFirst()) || line.equals(rows.getLast()))) {
        // It counts the columns.
        plan.ignoredTexts.add("line " + line.number() + " (numbers without a row)");
      } else {
        plan.readSeatRow(line, sides);
      }
    }
    plan.headings.forEach(heading -> plan.ignoredTexts.add(heading.text()));
    return plan;
  }

  private static boolean isRow(SpreadsheetSeatPlanRow line) {
    int seats = line.numberedCells().size();
    return seats > 1
        || (seats == 1
            && line.filled().stream()
                .anyMatch(cell -> !cell.isNumbered() && ROW.matcher(cell.text()).matches()));
  }

  static boolean isSeatOrRow(String text) {
    return Cell.of(0, text).isNumbered() || ROW.matcher(text).matches();
  }

  static boolean isStage(String text) {
    return STAGE.contains(ColumnHeaderNormalizer.normalise(text));
  }

  /** The name that a cell gives its row; empty for a seat or another text. */
  private static String rowNameInCell(SpreadsheetSeatPlanRow line, Cell cell, Set<Integer> sides) {
    if (cell.isNumbered() && cell.letters().isEmpty()) {
      return sides.contains(cell.column()) ? cell.text() : "";
    }
    Matcher row = ROW.matcher(cell.text());
    if (!row.matches() || (cell.isNumbered() && cell.letters().equals(seatPrefixOf(line)))) {
      return "";
    }
    return Stream.of(row.group(1), row.group(2), row.group(3))
        .filter(Objects::nonNull)
        .findFirst()
        .orElse("");
  }

  /** Returns the seats' common prefix, as in A1, A2, A3. */
  private static String seatPrefixOf(SpreadsheetSeatPlanRow line) {
    return line.filled().get(line.filled().size() / 2).letters();
  }

  private static String rowNameOf(SpreadsheetSeatPlanRow line, Set<Integer> sides) {
    return line.filled().stream()
        .map(cell -> rowNameInCell(line, cell, sides))
        .filter(name -> !name.isEmpty())
        .findFirst()
        .orElseGet(() -> seatPrefixOf(line));
  }

  private void readHeadings(SpreadsheetSeatPlanRow line) {
    List<Cell> texts = new ArrayList<>();
    boolean isStage = false;
    for (Cell cell : line.filled()) {
      String word = ColumnHeaderNormalizer.normalise(cell.text());
      if (STAGE.contains(word)) {
        stageLine = line.number();
        stage = cell.text();
        isStage = true;
      } else if (!PASSAGE_WORDS.contains(word)) {
        texts.add(cell);
      }
    }
    if (isStage || !texts.isEmpty()) {
      for (Cell heading : headings) {
        if (title.isEmpty() && places.isEmpty()) {
          title = heading.text();
        } else {
          ignoredTexts.add(heading.text());
        }
      }
      headings = texts;
    }
  }

  private void readSeatRow(SpreadsheetSeatPlanRow line, Set<Integer> sides) {
    sections = headings.isEmpty() ? sections : headings;
    headings = List.of();
    String name = rowNameOf(line, sides);
    List<Cell> seats = new ArrayList<>();
    for (Cell cell : line.filled()) {
      String row = rowNameInCell(line, cell, sides);
      if (row.isEmpty() && cell.isNumbered()) {
        seats.add(cell);
      } else if (!row.equals(name) || row.isEmpty()) {
        readSideText(line, cell, row.isEmpty() && cell.equals(line.filled().getFirst()));
      }
    }
    Map<String, String> rows = new HashMap<>();
    int start = 0;
    for (int end = 1; end <= seats.size(); end++) {
      if (end == seats.size() || seats.get(end).column() > seats.get(end - 1).column() + 1) {
        String section = nearestSection(seats.get(start).column(), seats.get(end - 1).column());
        String row =
            rows.computeIfAbsent(section, _ -> name.isEmpty() ? nextRowNumber(section) : name);
        for (Cell seat : seats.subList(start, end)) {
          String called = seat.letters().equals(row) ? seat.name() : seat.letters() + seat.name();
          places.add(
              new Place(line.number(), seat.column(), section, row, called, seat.accessible()));
        }
        start = end;
      }
    }
  }

  /** Takes a text in a row's line: before the row it names the section. */
  private void readSideText(SpreadsheetSeatPlanRow line, Cell cell, boolean isFirst) {
    String word = ColumnHeaderNormalizer.normalise(cell.text());
    if (PASSAGE_WORDS.contains(word)) {
      return;
    }
    if (isFirst && Character.isLetter(cell.text().codePointAt(0)) && !STAGE.contains(word)) {
      sections = List.of(cell);
    } else {
      ignoredTexts.add(cell.text() + " (line " + line.number() + ")");
    }
  }

  private String nextRowNumber(String section) {
    return countedRows.merge(section, 1, Integer::sum).toString();
  }

  private String nearestSection(int from, int to) {
    return sections.stream()
        .min(
            Comparator.comparingInt(
                cell -> Math.max(0, Math.max(from - cell.column(), cell.column() - to))))
        .map(Cell::text)
        .orElse("");
  }

  /** The seats, line by line from the left. */
  public List<Place> places() {
    return places;
  }

  /** Texts that are neither a seat, a row, a section nor the stage. */
  public List<String> ignoredTexts() {
    return ignoredTexts;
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

  /** Whether some rows had no name, and were counted from the top. */
  public boolean hasCountedRows() {
    return !countedRows.isEmpty();
  }
}
