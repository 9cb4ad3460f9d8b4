package io.seatkeeper.server.api.admin.imports;

import io.seatkeeper.server.api.admin.imports.ListImportBodies.ImportPreview;
import io.seatkeeper.server.api.inventory.export.SeatListQuery;
import io.seatkeeper.server.cells.DateCorruptedRange;
import io.seatkeeper.server.cells.ExampleCollector;
import io.seatkeeper.server.cells.SeatRangeCell;
import io.seatkeeper.server.cells.SheetRow;
import io.seatkeeper.server.cells.WrongFileDetector;
import io.seatkeeper.server.charts.ImportError;
import io.seatkeeper.server.charts.SeatListSampler;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.question.ListSample;
import io.seatkeeper.server.question.SeatListImportQuestion;
import io.seatkeeper.server.sheets.NamedSheet;
import io.seatkeeper.server.sheets.RowCollector;
import io.seatkeeper.server.sheets.RowInspector;
import io.seatkeeper.server.sheets.TableFile;
import java.io.IOException;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The rows of an uploaded list, and the meaning of its columns. */
final class UploadedSpreadsheetRows {
  /** The query parameters that all such lists take. */
  static final String SHEET = "sheet";

  static final String ENCODING = "encoding";
  static final String CHECK = "check";
  static final String COLUMNS = "columns";
  static final String ASK = "ask";

  /** A title and some remarks may stand above the headers. */
  private static final int HEADERS_WITHIN = 30;

  /** The Markdown code fence that chat tools put around a table. */
  private static final String FENCE = "```";

  private static final int MAX_UNREAD = 30;
  private static final int MAX_COLUMNS = 200;

  private final Form form;
  private final SheetRow headers;
  private final List<SheetRow> lines;
  private final int width;
  private final boolean hasExplicitColumns;
  private final ExportFormat format;
  private final ImportColumns columns;

  /** Whether choices that have a documented default also raise a question. */
  final boolean asksAboutDefaults;

  /**
   * The columns of a kind of list.
   *
   * @param supported the supported columns; an ambiguous header gets the first that matches
   * @param needed the header row must have at least one of these
   */
  record Form(List<ImportColumnKind> supported, List<ImportColumnKind> needed) {}

  private UploadedSpreadsheetRows(Exchange exchange, List<SheetRow> sheet, Form form) {
    this.form = form;
    asksAboutDefaults = SeatListQuery.parseFlag(exchange, ASK, false);
    hasExplicitColumns = exchange.query(COLUMNS) != null;
    int named = findHeaderRow(sheet, form);
    int header = named < 0 && hasExplicitColumns && isHeader(sheet.getFirst()) ? 0 : named;
    headers = header < 0 ? new SheetRow(0, List.of()) : sheet.get(header);
    lines =
        sheet.stream()
            .skip(header + 1L)
            .filter(row -> !row.cells().equals(headers.cells()) && !row.cell(0).startsWith(FENCE))
            .toList();
    width = Math.max(headers.width(), lines.stream().mapToInt(SheetRow::width).max().orElse(0));
    format = ExportFormat.of(headers);
    if (hasExplicitColumns) {
      columns = parseColumnMapping(SeatListQuery.queryOrEmpty(exchange, COLUMNS));
      return;
    }
    ColumnDetector detector = new ColumnDetector(headers, lines, form.supported(), format);
    columns = detector.columns;
    ColumnDetector.Ambiguity doubt = header < 0 ? null : detector.findAmbiguity(width);
    if (doubt != null) {
      SeatListImportQuestion question = columnsQuestion(doubt.code(), doubt.about());
      throw ListImportReport.rejection(
          "line " + headers.number(),
          ImportError.Code.UNCLEAR,
          doubt.message()
              + " Specify what the columns contain, as in columns="
              + question.proposal()
              + ".",
          question);
    }
  }

  /** Unrecognised headers are assumed to contain neither digits nor email addresses. */
  private static boolean isHeader(SheetRow row) {
    return row.cells().stream()
        .noneMatch(
            cell -> cell.chars().anyMatch(letter -> letter == '@' || Character.isDigit(letter)));
  }

  private ImportColumns parseColumnMapping(String words) {
    ImportColumns chosen = new ImportColumns(headers);
    String[] each = words.toLowerCase(Locale.ROOT).split(",", MAX_COLUMNS);
    for (int column = 0; column < each.length; column++) {
      int kind = columnChoices().indexOf(each[column].strip());
      if (kind < 0 && !each[column].isBlank()) {
        throw Problems.invalidQuery(
            COLUMNS,
            "List the columns from left to right, and leave unused ones empty. Valid names are "
                + String.join(", ", columnChoices())
                + ".");
      }
      chosen.setKind(column, kind < 0 ? null : form.supported().get(kind));
    }
    return chosen;
  }

  private List<String> columnChoices() {
    return form.supported().stream().map(ImportColumnKind::parameterName).toList();
  }

  /** The first rows, with the meaning of each column. */
  ListSample sample() {
    return SeatListSampler.sample(
        Stream.concat(Stream.of(headers), lines.stream().limit(HEADERS_WITHIN)).toList(),
        0,
        MAX_COLUMNS,
        _ -> columns.kindNames(Math.min(width, MAX_COLUMNS)));
  }

  ImportPreview preview(ListImportReport report) {
    return new ImportPreview(
        format.system.isEmpty() ? null : format.system,
        sample(),
        columnChoices(),
        report.leftOutRows(),
        report.leftOut());
  }

  /**
   * @param about the columns that are unclear, counted from 0
   */
  SeatListImportQuestion columnsQuestion(SeatListImportQuestion.Code code, List<Integer> about) {
    ListSample sample = sample();
    return new SeatListImportQuestion(
        code,
        COLUMNS,
        String.join(",", sample.columns()),
        about.stream().map(column -> column + 1).toList(),
        Stream.concat(columnChoices().stream(), Stream.of(""))
            .map(word -> new SeatListImportQuestion.Choice(word, ""))
            .toList(),
        sample);
  }

  /** The rejection that asks the caller to choose a value for an option. */
  RuntimeException choiceRequired(
      SeatListImportQuestion.Code code,
      String option,
      String message,
      List<SeatListImportQuestion.Choice> choices) {
    return ListImportReport.rejection(
        "",
        ImportError.Code.UNCLEAR,
        message,
        new SeatListImportQuestion(
            code, option, choices.getFirst().value(), List.of(), choices, sample()));
  }

  /**
   * Reads the body of a request.
   *
   * @throws io.seatkeeper.server.problem.ProblemException when it is no table
   */
  static UploadedSpreadsheetRows of(Exchange exchange, Form form, ListImportReport report) {
    TableFile file = readFile(exchange);
    String note = file.encodingNote();
    if (note != null) {
      report.addNote(note);
    }
    List<SheetRow> sheet =
        selectSheet(file, SeatListQuery.queryOrEmpty(exchange, SHEET), form, report);
    UploadedSpreadsheetRows list = new UploadedSpreadsheetRows(exchange, sheet, form);
    if (list.asksAboutDefaults) {
      report.attachQuestion(list.columnsQuestion(SeatListImportQuestion.Code.COLUMNS, List.of()));
    }
    return list;
  }

  private static TableFile readFile(Exchange exchange) {
    if (!exchange.hasSpreadsheetBody()) {
      throw Problem.of(
              ProblemCode.CONTENT_TYPE_UNSUPPORTED,
              "Send the list as .xlsx, .ods or CSV, with the header Content-Type: text/csv.")
          .withField("Content-Type")
          .toException();
    }
    if (exchange.body().isEmpty()) {
      throw Problem.of(ProblemCode.BODY_EMPTY, "The file is empty. Send the list.").toException();
    }
    try {
      byte[] bytes = TableFile.readBytes(exchange.body().open());
      if (WrongFileDetector.describeIfNotTable(bytes) != null) {
        throw ListImportReport.rejection(
            "",
            ImportError.Code.UNKNOWN_FORMAT,
            "This file is a document, a picture or JSON, not a table. Send the list as .xlsx, .ods"
                + " or CSV.",
            null);
      }
      return TableFile.read(bytes, SeatListQuery.parseEncoding(exchange), _ -> RowInspector.NONE);
    } catch (TableFile.UnreadableException e) {
      throw ListImportReport.rejection(
          e.location(), ImportError.Code.UNKNOWN_FORMAT, String.valueOf(e.getMessage()), null);
    } catch (RowCollector.TooMuchException e) {
      throw ListImportReport.rejection(
          "", ImportError.Code.TOO_LARGE, String.valueOf(e.getMessage()), null);
    } catch (IOException _) {
      throw ListImportReport.rejection(
          "", ImportError.Code.UNKNOWN_FORMAT, "This file is damaged. Send it again.", null);
    }
  }

  private static List<SheetRow> selectSheet(
      TableFile file, String wanted, Form form, ListImportReport report) {
    List<NamedSheet> headed =
        file.sheets().stream().filter(sheet -> findHeaderRow(sheet.lines(), form) >= 0).toList();
    List<NamedSheet> likely = headed.isEmpty() ? file.sheets() : headed;
    if (likely.isEmpty() || likely.getFirst().lines().isEmpty()) {
      throw ListImportReport.rejection(
          "", ImportError.Code.MISSING_FIELD, "The list is empty.", null);
    }
    List<NamedSheet> meant =
        wanted.isEmpty() || !file.isBook()
            ? likely
            : file.sheets().stream().filter(sheet -> sheet.name().equals(wanted)).toList();
    if (meant.size() != 1) {
      throw ListImportReport.choiceRequired(
          SeatListImportQuestion.Code.SHEET,
          SHEET,
          likely.stream().map(NamedSheet::name).toList(),
          likely.getFirst().lines());
    }
    if (file.sheets().size() > 1) {
      report.addNote(
          "Only the sheet " + ExampleCollector.truncate(meant.getFirst().name()) + " was read.");
    }
    meant.getFirst().reportHiddenRows(report::addNote);
    return meant.getFirst().lines();
  }

  /** The line that names the most columns; -1 for none. A title may name one, too. */
  private static int findHeaderRow(List<SheetRow> sheet, Form form) {
    int header = -1;
    int max = 0;
    for (int at = 0; at < Math.min(HEADERS_WITHIN, sheet.size()); at++) {
      Set<ImportColumnKind> named = kindsOf(sheet.get(at), form);
      if (named.size() > max && form.needed().stream().anyMatch(named::contains)) {
        header = at;
        max = named.size();
      }
    }
    return header;
  }

  private static Set<ImportColumnKind> kindsOf(SheetRow row, Form form) {
    return row.cells().stream()
        .flatMap(cell -> Stream.ofNullable(ImportColumnKind.of(cell, form.supported())))
        .collect(Collectors.toSet());
  }

  /** Whether headers or the request say what the columns are. */
  boolean hasColumns() {
    return headers.number() > 0 || hasExplicitColumns;
  }

  boolean hasColumn(ImportColumnKind column) {
    return columns.has(column);
  }

  String header(ImportColumnKind column) {
    return header(columns.indexesOf(column).getFirst());
  }

  private String header(int column) {
    return headers.cell(column).isEmpty()
        ? "column " + (column + 1)
        : ExampleCollector.truncate(headers.cell(column));
  }

  List<SheetRow> lines() {
    return lines;
  }

  /** Empty if the row has no value. */
  String cell(SheetRow row, ImportColumnKind column) {
    return columns.cell(row, column);
  }

  /** A row's values in all columns of a kind. */
  List<String> cells(SheetRow row, ImportColumnKind column) {
    return columns.cells(row, column);
  }

  String personName(SheetRow row) {
    return columns.personName(row);
  }

  RowStatus parseStatus(String cell) {
    return format.parseStatus(cell);
  }

  /** The header and the value that mark a row as cancelled; empty if none does. */
  String cancellationReason(SheetRow row) {
    for (ImportColumnKind kind :
        List.of(ImportColumnKind.STATUS, ImportColumnKind.CANCELLED, ImportColumnKind.ACTIVE)) {
      for (int column : columns.indexesOf(kind)) {
        String cell = ImportColumns.cellText(row, column);
        boolean ends =
            !cell.isEmpty()
                && switch (kind) {
                  case CANCELLED ->
                      !RowStatus.isNo(cell)
                          && (RowStatus.isYes(cell) || RowStatus.of(cell) != RowStatus.VALID);
                  case ACTIVE -> RowStatus.isNo(cell);
                  default -> parseStatus(cell) == RowStatus.ENDED;
                };
        if (ends) {
          return header(column)
              + ": "
              + ExampleCollector.truncate(DateCorruptedRange.displayText(cell));
        }
      }
    }
    return "";
  }

  /**
   * Parses a positive integer. Returns null for an empty cell, or after reporting an invalid one.
   */
  @Nullable Integer parseCount(
      SheetRow row, ImportColumnKind column, int max, ListImportReport report) {
    String cell = cell(row, column);
    int count = SeatRangeCell.isNumber(cell) && cell.length() < 10 ? Integer.parseInt(cell) : 0;
    if (count >= 1 && count <= max) {
      return count;
    }
    if (!cell.isEmpty()) {
      report.addError(
          row.number(),
          cell,
          ImportError.Code.BAD_VALUE,
          "In column %s, enter a whole number from 1 to %d, or leave it empty."
              .formatted(header(column), max));
    }
    return null;
  }

  void noteUnreadColumns(ListImportReport report, Set<ImportColumnKind> unused) {
    BitSet unread = new BitSet();
    for (SheetRow row : lines) {
      IntStream.range(0, row.width()).filter(at -> !row.cell(at).isEmpty()).forEach(unread::set);
    }
    columns.kinds().stream()
        .filter(kind -> !unused.contains(kind))
        .forEach(kind -> columns.indexesOf(kind).forEach(unread::clear));
    if (!unread.isEmpty()) {
      report.addNote(
          unread.stream()
              .limit(MAX_UNREAD)
              .mapToObj(this::header)
              .collect(
                  Collectors.joining(
                      ", ",
                      "These columns were not read: ",
                      unread.cardinality() > MAX_UNREAD ? " and more." : ".")));
    }
  }
}
