package io.seatkeeper.server.imports.columns;

import static io.seatkeeper.server.imports.columns.ImportColumnKind.CANCELLED;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.CODE;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.COMPANIONS;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.COUNT;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.FIRST_SEAT;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.MAIL;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.MEMBER;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.ROW;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.SEAT;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.SHOW;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.SHOW_DATE;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.STATUS;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.USED;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.USES;

import io.seatkeeper.server.personaldata.store.MailAddress;
import io.seatkeeper.server.question.SeatListImportQuestion.Code;
import io.seatkeeper.server.sheets.columns.CellWords;
import io.seatkeeper.server.sheets.columns.ColumnReview.Doubt;
import io.seatkeeper.server.sheets.values.ExampleCollector;
import io.seatkeeper.server.sheets.values.SheetRow;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Maps the columns of a list of guests or codes by their headers, and finds the ambiguities that
 * stop an import even with {@code ask=false}. Do not add keywords for those: programs rely on lists
 * that pass today. New hints belong in a {@link ListVocabulary}.
 */
public final class ColumnDetector {
  private static final Pattern ENDING =
      Pattern.compile(
          "cancel|refund|void|delet|blocked|revoked|transferred|storn|erstatt|annul|rembours|anula|reembols|rimbors");
  static final Pattern HOW_MANY =
      Pattern.compile(
          "quantit|qty|tickets|guests|people|persons|party|pax|plus|admit|seats|places|adults|children|attendees|anzahl|karten|personen|platze|billets|entradas|biglietti");
  public static final Pattern WHEN =
      Pattern.compile(
          "date|day|when|time|session|occurrence|slot|night|start|begin|event|show|performance|datum|wann|^tag$|termin|vorstellung|veranstaltung|jour|seance|fecha|^data|sesion");
  public static final Pattern NOT_THE_EVENT =
      Pattern.compile(
          "order|purchas|creat|updat|regist|birth|paid|pay|check|sale|sold|book|follow|modif|chang|opened|scan|sent|valid|^end|eventend|consent|terms|zone|complet|added|sign|attended|stamp|hear|fee|cancel|refund|geburt|bestell|kauf|buch|zahl|achat|command|naissance|compra|nacimiento|acquist|nascita");
  private static final Pattern USAGE =
      Pattern.compile(
          "use[sd]|usage|redeem|redempt|limit|remaining|left|max|avail|balance|spent|einl|eingel|nutz|utilis|utilizz|usos|canje");
  private static final Set<String> SEATS_OR_COUNT =
      Set.of("seats", "places", "platze", "sitze", "sitzplatze", "sieges", "asientos", "posti");
  private static final Pattern NUMBER = Pattern.compile("\\d{1,6}");
  private static final Pattern AMOUNT = Pattern.compile("\\D{0,4}\\d+([.,]\\d\\d?)?\\D{0,4}");

  private final SheetRow headers;
  private final List<SheetRow> lines;
  private final List<ImportColumnKind> kinds;
  private final ExportFormat format;
  public final ImportColumns columns;

  public ColumnDetector(
      SheetRow headers, List<SheetRow> lines, List<ImportColumnKind> kinds, ExportFormat format) {
    this.headers = headers;
    this.lines = lines;
    this.kinds = kinds;
    this.format = format;
    this.columns = new ImportColumns(headers);
    for (int column = 0; column < headers.width(); column++) {
      columns.setKind(column, detectKind(column));
    }
    for (ImportColumnKind kind : columns.kinds()) {
      List<Integer> candidates =
          columns.indexesOf(kind).stream()
              .filter(column -> columnValues(column).findAny().isPresent())
              .toList();
      int best = candidates.isEmpty() ? Integer.MAX_VALUE : columns.rank(candidates.getFirst());
      columns.indexesOf(kind).stream()
          .filter(column -> !kind.isNameOrEmail() && columns.rank(column) > best)
          .forEach(column -> columns.setKind(column, null));
    }
    if (columns.has(CODE)) {
      columns.indexesOf(MEMBER).forEach(column -> columns.setKind(column, null));
    }
  }

  private @Nullable ImportColumnKind detectKind(int column) {
    String header = headers.cell(column);
    ImportColumnKind match = format.columnKind(header);
    if (match != null && kinds.contains(match) && !(format.isComplete && columns.has(match))) {
      return match;
    }
    if (format.isComplete) {
      return null;
    }
    ImportColumnKind kind = ImportColumnKind.of(header, kinds);
    if (kind == null) {
      return CellWords.normalise(header).equals("state")
              && anyValueMatches(column, _ -> true)
              && allValuesMatch(column, cell -> RowStatus.of(cell) != RowStatus.UNKNOWN)
          ? STATUS
          : null;
    }
    return switch (kind) {
      case FIRST_SEAT, LAST_SEAT -> allValuesMatch(column, NUMBER.asMatchPredicate()) ? kind : null;
      case NAME ->
          anyValueMatches(column, _ -> true)
                  && allValuesMatch(column, cell -> cell.length() > 1 && CellWords.isYesOrNo(cell))
              ? null
              : kind;
      case CANCELLED ->
          allValuesMatch(
                  column, cell -> CellWords.isYesOrNo(cell) || !AMOUNT.matcher(cell).matches())
              ? kind
              : null;
      case ACTIVE -> allValuesMatch(column, CellWords::isYesOrNo) ? kind : STATUS;
      default -> kind;
    };
  }

  private static String cellText(SheetRow row, int column) {
    return CellWords.withoutPlaceholder(row.cell(column));
  }

  private Stream<String> columnValues(int column) {
    return lines.stream().map(row -> cellText(row, column)).filter(cell -> !cell.isEmpty());
  }

  private boolean allValuesMatch(int column, Predicate<String> test) {
    return columnValues(column).allMatch(test);
  }

  private boolean anyValueMatches(int column, Predicate<String> test) {
    return columnValues(column).distinct().anyMatch(test);
  }

  private String describeColumn(int column) {
    return "column "
        + (column + 1)
        + (headers.cell(column).isEmpty()
            ? ""
            : " (" + ExampleCollector.truncate(headers.cell(column)) + ")");
  }

  /** Finds the ambiguities, and changes the mapping to their most likely answers. */
  List<Doubt> findAmbiguities(int width) {
    List<Doubt> doubts = new ArrayList<>();
    for (ImportColumnKind kind : columns.kinds()) {
      addCompetingColumns(kind, doubts);
    }
    for (int column : columns.indexesOf(SEAT)) {
      if (SEATS_OR_COUNT.contains(CellWords.normalise(headers.cell(column)))
          && !columns.has(COUNT)
          && anyValueMatches(column, _ -> true)
          && allValuesMatch(column, NUMBER.asMatchPredicate())) {
        columns.setKind(column, columns.has(ROW) && !columns.has(FIRST_SEAT) ? SEAT : COUNT);
        doubts.add(
            new Doubt(
                Code.NAME_OR_COUNT,
                List.of(column),
                "It is not clear whether "
                    + describeColumn(column)
                    + " has seat numbers or quantities."));
      }
    }
    Set<Integer> doubtfulColumns =
        doubts.stream().flatMap(doubt -> doubt.about().stream()).collect(Collectors.toSet());
    for (int column = 0; column < width && !format.isComplete; column++) {
      ImportColumnKind guess =
          columns.kindOf(column) == null && !doubtfulColumns.contains(column)
              ? guessKind(column)
              : null;
      if (guess != null) {
        columns.setKind(column, guess);
        doubts.add(
            new Doubt(
                Code.UNKNOWN_COLUMN,
                List.of(column),
                "The values in "
                    + describeColumn(column)
                    + " may change what is imported, and look like "
                    + guess.parameterName()
                    + "."));
      }
    }
    return doubts;
  }

  /** "Uses" beside "Max uses" is how often a code was used, even where both are equal. */
  private void addCompetingColumns(ImportColumnKind kind, List<Doubt> doubts) {
    List<Integer> indexes = columns.indexesOf(kind);
    for (int i = 1; i < indexes.size() && !kind.usesAllColumns(); i++) {
      int other = indexes.get(i);
      for (int first : indexes.subList(0, i)) {
        if (columns.kindOf(first) == kind
            && columns.rank(first) == columns.rank(other)
            && (kind == USES || columnsDiffer(first, other))) {
          doubts.add(
              new Doubt(
                  Code.TWO_COLUMNS,
                  List.of(first, other),
                  "Both "
                      + describeColumn(first)
                      + " and "
                      + describeColumn(other)
                      + " could be "
                      + kind.parameterName()
                      + "."));
          boolean firstCounts =
              kind == USES && headers.cell(first).length() < headers.cell(other).length();
          columns.setKind(firstCounts ? first : other, kind == USES ? USED : null);
          break;
        }
      }
    }
  }

  private boolean columnsDiffer(int column, int other) {
    return lines.stream()
        .anyMatch(row -> {
          String first = cellText(row, column);
          String second = cellText(row, other);
          return !first.isEmpty() && !second.isEmpty() && !first.equalsIgnoreCase(second);
        });
  }

  /** The likely kind of an unmapped column; null if it cannot affect the import. */
  private @Nullable ImportColumnKind guessKind(int column) {
    String header = CellWords.normalise(headers.cell(column));
    boolean ofCodes = kinds.contains(CODE);
    if (anyValueMatches(
        column,
        cell -> RowStatus.of(cell) == RowStatus.ENDED || (ofCodes && RowStatus.isUsedUp(cell)))) {
      return STATUS;
    }
    if (ENDING.matcher(header).find() && anyValueMatches(column, cell -> !CellWords.isNo(cell))) {
      return CANCELLED;
    }
    boolean counts =
        anyValueMatches(column, _ -> true)
            && allValuesMatch(
                column, cell -> NUMBER.matcher(cell).matches() || CellWords.isYesOrNo(cell));
    if (ofCodes) {
      return counts && USAGE.matcher(header).find() ? (columns.has(USES) ? USED : USES) : null;
    }
    if (counts
        && !columns.has(COUNT)
        && HOW_MANY.matcher(header).find()
        && anyValueMatches(column, cell -> !cell.equals("1") && !CellWords.isNo(cell))) {
      return allValuesMatch(column, NUMBER.asMatchPredicate()) ? COUNT : COMPANIONS;
    }
    if (!columns.has(MAIL)
        && anyValueMatches(column, _ -> true)
        && allValuesMatch(column, MailAddress::isValid)) {
      return MAIL;
    }
    return WHEN.matcher(header).find()
            && !NOT_THE_EVENT.matcher(header).find()
            && !allValuesMatch(column, CellWords::isYesOrNo)
            && splitsAnEvent(column)
        ? SHOW_DATE
        : null;
  }

  private List<String> cellsOf(SheetRow row, ImportColumnKind kind) {
    return columns.indexesOf(kind).stream()
        .map(column -> cellText(row, column))
        .filter(cell -> !cell.isEmpty())
        .toList();
  }

  /** Whether rows that are taken for one event differ in a column. */
  private boolean splitsAnEvent(int column) {
    Map<List<List<String>>, String> seenValues = new HashMap<>();
    return lines.stream()
        .anyMatch(row -> {
          String cell = cellText(row, column);
          return !cell.isEmpty()
              && !seenValues
                  .computeIfAbsent(List.of(cellsOf(row, SHOW), cellsOf(row, SHOW_DATE)), _ -> cell)
                  .equals(cell);
        });
  }
}
