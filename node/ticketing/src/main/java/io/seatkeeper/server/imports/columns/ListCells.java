package io.seatkeeper.server.imports.columns;

import static io.seatkeeper.server.imports.columns.ImportColumnKind.CANCELLED;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.FIRST_NAME;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.LAST_NAME;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.NAME;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.STATUS;

import io.seatkeeper.server.charts.drawing.ImportError;
import io.seatkeeper.server.sheets.columns.ColumnAnswer;
import io.seatkeeper.server.sheets.columns.ValueShape;
import io.seatkeeper.server.sheets.values.DateCorruptedRange;
import io.seatkeeper.server.sheets.values.ExampleCollector;
import io.seatkeeper.server.sheets.values.SheetRow;
import io.seatkeeper.server.text.NormalizedText;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the cells of a list of guests or codes by the meaning of their columns. */
public final class ListCells {
  private static final int MAX_UNREAD = 30;

  private final SheetRow headers;
  private final List<SheetRow> lines;
  private final List<ColumnAnswer> answers;
  private final ImportColumns columns;
  private final StatusKeywords statuses;
  private final PlaceholderCells placeholders;

  /**
   * @param answers one for each column that may have a meaning
   */
  public ListCells(
      SheetRow headers,
      List<SheetRow> lines,
      List<ColumnAnswer> answers,
      StatusKeywords statuses,
      ColumnHints hints) {
    this.headers = headers;
    this.lines = lines;
    this.answers = answers;
    this.statuses = statuses;
    this.columns = ImportColumns.of(headers, answers);
    this.placeholders = new PlaceholderCells(lines, columns, hints);
  }

  public List<SheetRow> lines() {
    return lines;
  }

  public boolean hasColumn(ImportColumnKind kind) {
    return columns.has(kind);
  }

  /** The columns of a kind, in order of precedence. */
  public List<Integer> indexesOf(ImportColumnKind kind) {
    return columns.indexesOf(kind);
  }

  public String header(ImportColumnKind kind) {
    return header(columns.indexesOf(kind).getFirst());
  }

  public String header(int column) {
    return headers.cell(column).isEmpty()
        ? "column " + (column + 1)
        : ExampleCollector.truncate(headers.cell(column));
  }

  /** A word in a column of uses or companions becomes yes or no, if it was answered. */
  public String text(SheetRow row, int column, ImportColumnKind kind) {
    String cell = placeholders.textOf(row.cell(column), kind);
    ColumnAnswer answer = answers.get(column);
    if (kind.isStatus() || answer.values().isEmpty() || isNumber(cell)) {
      return cell;
    }
    Boolean yes = answer.read(cell, ListVocabulary.readCount(kind, displayText(cell)));
    return yes == null ? cell : yes ? "yes" : "no";
  }

  private static boolean isNumber(String cell) {
    return parseWhole(cell) >= 0;
  }

  private static String displayText(String cell) {
    return DateCorruptedRange.displayText(cell);
  }

  /** The first value that a row has in the columns of a kind; empty for none. */
  public String cell(SheetRow row, ImportColumnKind kind) {
    return cell(row, kind, _ -> true);
  }

  private String cell(SheetRow row, ImportColumnKind kind, IntPredicate rankFilter) {
    for (int column : columns.indexesOf(kind)) {
      String cell = text(row, column, kind);
      if (!cell.isEmpty() && rankFilter.test(columns.rank(column))) {
        return cell;
      }
    }
    return "";
  }

  /** All values that a row has in the columns of a kind. */
  public List<String> cells(SheetRow row, ImportColumnKind kind) {
    return columns.indexesOf(kind).stream()
        .map(column -> displayText(text(row, column, kind)))
        .filter(cell -> !cell.isEmpty())
        .toList();
  }

  /** The attendee's name, or else the buyer's. */
  public String personName(SheetRow row) {
    for (int rank = ImportColumnKind.PLAIN - 1; rank <= ImportColumnKind.PLAIN + 1; rank++) {
      int wantedRank = rank;
      String name = personName(kind -> displayText(cell(row, kind, other -> other == wantedRank)));
      if (!name.isEmpty()) {
        return name;
      }
    }
    return "";
  }

  /** Beside a first name, "Name" is the last one; beside a last name it is the first. */
  private String personName(Function<ImportColumnKind, String> cell) {
    String first = cell.apply(FIRST_NAME);
    String last = cell.apply(LAST_NAME);
    boolean isWhole = hasColumn(FIRST_NAME) && hasColumn(LAST_NAME) && !(first + last).isEmpty();
    return NormalizedText.stripInvisible(
        Stream.of(first, isWhole ? "" : cell.apply(NAME), last)
            .filter(part -> !part.isEmpty())
            .collect(Collectors.joining(" ")));
  }

  /** An answer for the value overrides its keyword. */
  private RowStatus statusOf(String text, int column, ImportColumnKind kind) {
    RowStatus status = statuses.read(kind, headers.cell(column), text);
    boolean isKnown = status == RowStatus.VALID || status == RowStatus.ENDED;
    boolean yesEnds = kind == CANCELLED;
    Boolean yes =
        answers.get(column).read(text, isKnown ? (status == RowStatus.ENDED) == yesEnds : null);
    if (yes != null) {
      return yes == yesEnds ? RowStatus.ENDED : RowStatus.VALID;
    }
    // Only a call with ask=false gets this far with anything but a word in a status column.
    if (StatusKeywords.isSymbol(text) || kind == ImportColumnKind.ACTIVE) {
      return RowStatus.VALID;
    }
    return yesEnds ? RowStatus.ENDED : status;
  }

  /** The header and the value that mark a row as cancelled; empty if none does. */
  public String cancellationReason(SheetRow row) {
    for (ImportColumnKind kind : List.of(STATUS, CANCELLED, ImportColumnKind.ACTIVE)) {
      for (int column : columns.indexesOf(kind)) {
        String text = displayText(text(row, column, kind));
        if (statusOf(text, column, kind) == RowStatus.ENDED) {
          return header(column)
              + ": "
              + (text.isEmpty() ? "empty" : ExampleCollector.truncate(text));
        }
      }
    }
    return "";
  }

  /** Whether a row says itself that it is cancelled, rather than through an answer. */
  public boolean saysCancelled(SheetRow row) {
    return Stream.of(STATUS, CANCELLED, ImportColumnKind.ACTIVE)
        .anyMatch(kind ->
            columns.indexesOf(kind).stream()
                .anyMatch(column ->
                    kind == CANCELLED
                        ? statusOf(displayText(text(row, column, kind)), column, kind)
                            == RowStatus.ENDED
                        : statuses.read(kind, headers.cell(column), text(row, column, kind))
                            == RowStatus.ENDED));
  }

  /** A status that is neither valid nor ended, and that has not been answered. */
  public record DoubtfulStatus(String text, boolean isUnknown) {}

  public List<DoubtfulStatus> doubtfulStatuses(SheetRow row) {
    List<DoubtfulStatus> statuses = new ArrayList<>();
    for (int column : columns.indexesOf(STATUS)) {
      String text = displayText(text(row, column, STATUS));
      RowStatus status = statusOf(text, column, STATUS);
      if (status == RowStatus.UNPAID || status == RowStatus.UNKNOWN) {
        statuses.add(new DoubtfulStatus(text, status == RowStatus.UNKNOWN));
      }
    }
    return statuses;
  }

  /** Also 2.0, as some programs write it; -1 for anything else. */
  public static int parseWhole(String cell) {
    String digits = ValueShape.withoutZeroFraction(cell);
    return !digits.isEmpty() && digits.length() < 10 && digits.chars().allMatch(Character::isDigit)
        ? Integer.parseInt(digits)
        : -1;
  }

  /**
   * Parses a positive integer. Returns null for an empty cell, or after reporting an invalid one.
   */
  public @Nullable Integer parseCount(
      SheetRow row, ImportColumnKind kind, int max, ListImportReport report) {
    String cell = cell(row, kind);
    return cell.isEmpty() ? null : parseCount(row, cell, header(kind), 1, max, report);
  }

  public static @Nullable Integer parseCount(
      SheetRow row, String cell, String header, int min, int max, ListImportReport report) {
    int count = parseWhole(cell);
    if (count >= min && count <= max) {
      return count;
    }
    report.addError(
        row.number(),
        cell,
        ImportError.Code.BAD_VALUE,
        "In column %s, enter a whole number from %d to %d, or leave it empty."
            .formatted(header, min, max));
    return null;
  }

  public void noteUnreadColumns(ListImportReport report, Set<ImportColumnKind> unused) {
    BitSet unreadColumns = new BitSet();
    for (SheetRow row : lines) {
      IntStream.range(0, row.width())
          .filter(i -> !row.cell(i).isEmpty())
          .forEach(unreadColumns::set);
    }
    columns.kinds().stream()
        .filter(kind -> !unused.contains(kind))
        .forEach(kind -> columns.indexesOf(kind).forEach(unreadColumns::clear));
    if (!unreadColumns.isEmpty()) {
      report.addNote(
          unreadColumns.stream()
              .limit(MAX_UNREAD)
              .mapToObj(this::header)
              .collect(
                  Collectors.joining(
                      ", ",
                      "These columns were not read: ",
                      unreadColumns.cardinality() > MAX_UNREAD ? " and more." : ".")));
    }
  }
}
