package io.seatkeeper.server.imports.columns;

import io.seatkeeper.server.charts.drawing.ImportError;
import io.seatkeeper.server.charts.seatlist.EncodingQuestion;
import io.seatkeeper.server.events.seatingcharts.SeatListQuery;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.question.SeatListImportQuestion;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.sheets.formats.NamedSheet;
import io.seatkeeper.server.sheets.formats.RowCollector;
import io.seatkeeper.server.sheets.formats.RowInspector;
import io.seatkeeper.server.sheets.formats.TableFile;
import io.seatkeeper.server.sheets.values.ExampleCollector;
import io.seatkeeper.server.sheets.values.SheetRow;
import io.seatkeeper.server.sheets.values.WrongFileDetector;
import java.io.IOException;
import java.util.List;

/** Reads the file in a request, and selects the sheet that has the list. */
public final class UploadedSheet {
  public static final String SHEET = "sheet";
  public static final String ENCODING = "encoding";

  private UploadedSheet() {}

  /**
   * Returns the sheet's rows, of which there is at least one.
   *
   * @throws io.seatkeeper.server.problem.ProblemException when the body is no table
   */
  public static List<SheetRow> read(Exchange exchange, ListForm form, ListImportReport report) {
    TableFile file = readFile(exchange);
    boolean asks = SeatListQuery.parseAsking(exchange).asks();
    SeatListImportQuestion question = EncodingQuestion.about(file);
    if (asks && question != null) {
      throw ListImportReport.rejection(
          "", ImportError.Code.UNCLEAR, EncodingQuestion.MESSAGE, question);
    }
    String note = file.encodingNote();
    if (note != null) {
      report.addNote(note);
    }
    NamedSheet sheet = selectSheet(file, SeatListQuery.queryOrEmpty(exchange, SHEET), form, report);
    int header = ListHeadings.findNamed(sheet.lines(), form);
    NamedSheet namedSheet =
        header >= 0 && asks
            ? sheet.withHiddenRowsInColumn(
                row -> row.cells().equals(sheet.lines().get(header).cells()))
            : sheet;
    namedSheet.reportHiddenRows(report::addNote);
    return namedSheet.lines();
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

  private static NamedSheet selectSheet(
      TableFile file, String sheetName, ListForm form, ListImportReport report) {
    List<NamedSheet> headedSheets =
        file.sheets().stream()
            .filter(sheet -> ListHeadings.findNamed(sheet.lines(), form) >= 0)
            .toList();
    List<NamedSheet> candidates = headedSheets.isEmpty() ? file.sheets() : headedSheets;
    if (candidates.isEmpty() || candidates.getFirst().lines().isEmpty()) {
      throw ListImportReport.rejection(
          "", ImportError.Code.MISSING_FIELD, "The list is empty.", null);
    }
    List<NamedSheet> matches =
        sheetName.isEmpty() || !file.isBook()
            ? candidates
            : file.sheets().stream().filter(sheet -> sheet.name().equals(sheetName)).toList();
    if (matches.size() != 1) {
      throw ListImportReport.choiceRequired(
          SeatListImportQuestion.Code.SHEET,
          SHEET,
          candidates.stream().map(NamedSheet::name).toList(),
          candidates.getFirst().lines());
    }
    if (file.sheets().size() > 1) {
      report.addNote(
          "Only the sheet " + ExampleCollector.truncate(matches.getFirst().name()) + " was read.");
    }
    return matches.getFirst();
  }
}
