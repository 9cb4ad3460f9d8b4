package io.seatkeeper.server.api.imports;

import io.seatkeeper.server.api.export.SeatListQuery;
import io.seatkeeper.server.cells.DateCorruptedRange;
import io.seatkeeper.server.cells.ExampleCollector;
import io.seatkeeper.server.cells.SeatRangeCell;
import io.seatkeeper.server.cells.SheetRow;
import io.seatkeeper.server.cells.WrongFileDetector;
import io.seatkeeper.server.charts.ImportError;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.question.SeatListImportQuestion;
import io.seatkeeper.server.sheets.NamedSheet;
import io.seatkeeper.server.sheets.RowCollector;
import io.seatkeeper.server.sheets.RowInspector;
import io.seatkeeper.server.sheets.TableFile;
import io.seatkeeper.server.text.NormalizedText;
import java.io.IOException;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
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

  /** A title and some remarks may stand above the headers. */
  private static final int HEADERS_WITHIN = 30;

  /** Chats put it around a table. */
  private static final String FENCE = "```";

  private static final int MAX_UNREAD = 30;

  private static final Set<String> NOTHING_THERE = Set.of("nan", "n/a", "null", "none", "-");

  private final Map<ImportColumnKind, Integer> columns = new EnumMap<>(ImportColumnKind.class);
  private final SheetRow headers;
  private final List<SheetRow> lines;

  /**
   * What a kind of list has.
   *
   * @param read its columns; a header that can be two of them is the first that is still missing
   * @param needed those of which its headers have one at least
   */
  record Form(List<ImportColumnKind> read, List<ImportColumnKind> needed) {}

  private UploadedSpreadsheetRows(List<SheetRow> sheet, int header, Form form) {
    headers = header < 0 ? new SheetRow(0, List.of()) : sheet.get(header);
    lines =
        sheet.stream()
            .skip(header + 1L)
            .filter(row -> !row.cells().equals(headers.cells()) && !row.cell(0).startsWith(FENCE))
            .toList();
    columns.putAll(columnsOf(headers, form));
  }

  /**
   * Reads the body of a request.
   *
   * @throws io.seatkeeper.server.problem.ProblemException when it is no table
   */
  static UploadedSpreadsheetRows of(Exchange exchange, Form form, ListImportReport report) {
    TableFile file = file(exchange);
    String note = file.encodingNote();
    if (note != null) {
      report.note(note);
    }
    List<SheetRow> sheet = sheet(file, SeatListQuery.given(exchange, SHEET), form, report);
    return new UploadedSpreadsheetRows(sheet, header(sheet, form), form);
  }

  private static TableFile file(Exchange exchange) {
    if (!exchange.hasTable()) {
      throw Problem.of(
              ProblemCode.CONTENT_TYPE_UNSUPPORTED,
              "Send the list as .xlsx, .ods or CSV, with the header Content-Type: text/csv.")
          .about("Content-Type")
          .thrown();
    }
    if (exchange.body().isEmpty()) {
      throw Problem.of(ProblemCode.BODY_EMPTY, "The file is empty. Send the list.").thrown();
    }
    try {
      byte[] bytes = TableFile.bytes(exchange.body().open());
      if (WrongFileDetector.toldOfTable(bytes) != null) {
        throw ListImportReport.refusal(
            "",
            ImportError.Code.UNKNOWN_FORMAT,
            "This file is a document, a picture or JSON, not a table. Send the list as .xlsx, .ods"
                + " or CSV.",
            null);
      }
      return TableFile.read(bytes, SeatListQuery.encoding(exchange), _ -> RowInspector.NONE);
    } catch (TableFile.UnreadableException e) {
      throw ListImportReport.refusal(
          e.place(), ImportError.Code.UNKNOWN_FORMAT, String.valueOf(e.getMessage()), null);
    } catch (RowCollector.TooMuchException e) {
      throw ListImportReport.refusal(
          "", ImportError.Code.TOO_LARGE, String.valueOf(e.getMessage()), null);
    } catch (IOException _) {
      throw ListImportReport.refusal(
          "", ImportError.Code.UNKNOWN_FORMAT, "This file is damaged. Send it again.", null);
    }
  }

  private static List<SheetRow> sheet(
      TableFile file, String wanted, Form form, ListImportReport report) {
    List<NamedSheet> headed =
        file.sheets().stream().filter(sheet -> header(sheet.lines(), form) >= 0).toList();
    List<NamedSheet> likely = headed.isEmpty() ? file.sheets() : headed;
    if (likely.isEmpty() || likely.getFirst().lines().isEmpty()) {
      throw ListImportReport.refusal(
          "", ImportError.Code.MISSING_FIELD, "The list is empty.", null);
    }
    List<NamedSheet> meant =
        wanted.isEmpty() || !file.isBook()
            ? likely
            : file.sheets().stream().filter(sheet -> sheet.name().equals(wanted)).toList();
    if (meant.size() != 1) {
      throw ListImportReport.whichOne(
          SeatListImportQuestion.Code.SHEET,
          SHEET,
          likely.stream().map(NamedSheet::name).toList(),
          likely.getFirst().lines());
    }
    if (file.sheets().size() > 1) {
      report.note("Only the sheet " + ExampleCollector.cut(meant.getFirst().name()) + " was read.");
    }
    return meant.getFirst().lines();
  }

  /** The line that names the most columns; -1 for none. A title may name one, too. */
  private static int header(List<SheetRow> sheet, Form form) {
    int header = -1;
    int most = 0;
    for (int at = 0; at < Math.min(HEADERS_WITHIN, sheet.size()); at++) {
      Map<ImportColumnKind, Integer> named = columnsOf(sheet.get(at), form);
      if (named.size() > most && form.needed().stream().anyMatch(named::containsKey)) {
        header = at;
        most = named.size();
      }
    }
    return header;
  }

  private static Map<ImportColumnKind, Integer> columnsOf(SheetRow row, Form form) {
    Map<ImportColumnKind, Integer> named = new EnumMap<>(ImportColumnKind.class);
    for (int column = 0; column < row.width(); column++) {
      for (ImportColumnKind each : form.read()) {
        if (each.isCalled(row.cell(column))) {
          named.putIfAbsent(each, column);
          break;
        }
      }
    }
    return named;
  }

  boolean hasHeaders() {
    return headers.number() > 0;
  }

  boolean has(ImportColumnKind column) {
    return columns.containsKey(column);
  }

  /** Leaves a column unread. */
  void leave(ImportColumnKind column) {
    columns.remove(column);
  }

  /** What the list calls a column. */
  String header(ImportColumnKind column) {
    return ExampleCollector.cut(cell(headers, column));
  }

  /** The lines below the headers. */
  List<SheetRow> lines() {
    return lines;
  }

  /** What a line has in a column; empty for nothing. */
  String cell(SheetRow row, ImportColumnKind column) {
    String cell = row.cell(columns.getOrDefault(column, -1));
    return cell.length() < 5 && NOTHING_THERE.contains(cell.toLowerCase(Locale.ROOT)) ? "" : cell;
  }

  /** Beside a first name, "Name" is the last one; beside a last name it is the first. */
  String name(SheetRow row) {
    boolean isWhole = has(ImportColumnKind.FIRST_NAME) && has(ImportColumnKind.LAST_NAME);
    String parts =
        (cell(row, ImportColumnKind.FIRST_NAME) + " " + cell(row, ImportColumnKind.LAST_NAME))
            .strip();
    if (isWhole && !parts.isEmpty()) {
      return NormalizedText.clean(parts);
    }
    return NormalizedText.clean(
        Stream.of(ImportColumnKind.FIRST_NAME, ImportColumnKind.NAME, ImportColumnKind.LAST_NAME)
            .map(column -> DateCorruptedRange.shown(cell(row, column)))
            .filter(part -> !part.isEmpty())
            .collect(Collectors.joining(" ")));
  }

  /** A whole number from 1 on; null for an empty cell, and with a fault for another text. */
  @Nullable Integer count(
      SheetRow row, ImportColumnKind column, int most, ListImportReport report) {
    String cell = cell(row, column);
    int count = SeatRangeCell.isNumber(cell) && cell.length() < 10 ? Integer.parseInt(cell) : 0;
    if (count >= 1 && count <= most) {
      return count;
    }
    if (!cell.isEmpty()) {
      report.fault(
          row.number(),
          cell,
          ImportError.Code.BAD_VALUE,
          "In column %s, enter a whole number from 1 to %d, or leave it empty."
              .formatted(header(column), most));
    }
    return null;
  }

  /** Says which columns have something that nobody has read. */
  void tellUnread(ListImportReport report) {
    BitSet unread = new BitSet();
    for (SheetRow row : lines) {
      IntStream.range(0, row.width()).filter(at -> !row.cell(at).isEmpty()).forEach(unread::set);
    }
    columns.values().forEach(unread::clear);
    if (!unread.isEmpty()) {
      report.note(
          unread.stream()
              .limit(MAX_UNREAD)
              .mapToObj(
                  at ->
                      headers.cell(at).isEmpty()
                          ? "column " + (at + 1)
                          : ExampleCollector.cut(headers.cell(at)))
              .collect(
                  Collectors.joining(
                      ", ",
                      "These columns were not read: ",
                      unread.cardinality() > MAX_UNREAD ? " and more." : ".")));
    }
  }
}
