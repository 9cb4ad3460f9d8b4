package io.seatkeeper.server.charts.seatlist;

import io.seatkeeper.server.charts.drawing.ImportError;
import io.seatkeeper.server.charts.drawing.ImportErrors;
import io.seatkeeper.server.question.SeatListImportQuestion;
import io.seatkeeper.server.question.SeatListImportQuestion.Choice;
import io.seatkeeper.server.question.SeatListImportQuestion.Code;
import io.seatkeeper.server.sheets.formats.NamedSheet;
import io.seatkeeper.server.sheets.formats.RowCollector;
import io.seatkeeper.server.sheets.values.SeatListColumnMapping;
import io.seatkeeper.server.sheets.values.SeatListColumnMapping.Column;
import io.seatkeeper.server.sheets.values.SheetRow;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Finds the sheet of a workbook that has the seats. */
final class SheetSelector {
  private SheetSelector() {}

  /** Its lines; none, with a fault, when there is no such sheet, or several. */
  static List<SheetRow> selectRows(
      List<NamedSheet> sheets, SeatListImportOptions options, ImportErrors errors)
      throws RowCollector.TooMuchException {
    List<NamedSheet> headedSheets =
        sheets.stream().filter(sheet -> SeatListHeaderRow.find(sheet.lines()) >= 0).toList();
    // A plan beside a list is only its picture.
    List<NamedSheet> lists =
        headedSheets.isEmpty()
            ? sheets.stream()
                .filter(sheet -> SpreadsheetSeatPlanReader.isPlan(sheet.lines()))
                .toList()
            : headedSheets;
    if (options.sheet().equals(SeatListImportOptions.ALL_SHEETS)) {
      return mergeSheets(headedSheets.isEmpty() ? sheets : headedSheets);
    }
    if (!options.sheet().isEmpty()) {
      return sheets.stream()
          .filter(sheet -> sheet.name().equals(options.sheet()))
          .findFirst()
          .map(NamedSheet::lines)
          .orElseGet(() -> {
            errors.add(
                "",
                "",
                ImportError.Code.MISSING_FIELD,
                "The workbook has no sheet with this name, or the sheet is empty.");
            return List.of();
          });
    }
    if (lists.size() > 1) {
      errors.add(
          "",
          "",
          ImportError.Code.TOO_MANY_OBJECTS,
          lists.size()
              + " sheets of the workbook have seats. Put all seats into one sheet, or save one"
              + " sheet per venue.");
      errors.setQuestion(
          headedSheets.isEmpty() ? planChoiceQuestion(lists) : sheetChoiceQuestion(lists));
    }
    return lists.stream()
        .findFirst()
        .or(() -> sheets.stream().max(Comparator.comparingInt(sheet -> sheet.lines().size())))
        .map(NamedSheet::lines)
        .orElse(List.of());
  }

  private static SeatListImportQuestion planChoiceQuestion(List<NamedSheet> plans) {
    return new SeatListImportQuestion(
        Code.SHEET,
        "sheet",
        plans.getFirst().name(),
        List.of(),
        plans.stream().map(sheet -> new Choice(sheet.name(), "")).toList(),
        SeatListSampler.sample(plans.getFirst().lines()));
  }

  private static SeatListImportQuestion sheetChoiceQuestion(List<NamedSheet> lists)
      throws RowCollector.TooMuchException {
    List<Choice> choices = new ArrayList<>();
    choices.add(new Choice(SeatListImportOptions.ALL_SHEETS, ""));
    lists.forEach(sheet -> choices.add(new Choice(sheet.name(), "")));
    List<SheetRow> rows = mergeSheets(lists);
    int header = SeatListHeaderRow.find(rows);
    return new SeatListImportQuestion(
        Code.SHEET,
        "sheet",
        SeatListImportOptions.ALL_SHEETS,
        List.of(),
        choices,
        SeatListSampler.sample(
            rows, header, SeatListColumnMapping.fromHeaderNames(rows.get(header))));
  }

  /**
   * The lines of all sheets behind each other. Those of a sheet without sections get its name as
   * theirs, in a column behind its last one; each sheet has its own headers.
   */
  private static List<SheetRow> mergeSheets(List<NamedSheet> sheets)
      throws RowCollector.TooMuchException {
    int width =
        sheets.stream()
            .flatMap(sheet -> sheet.lines().stream())
            .mapToInt(SheetRow::width)
            .max()
            .orElse(0);
    List<SheetRow> result = new ArrayList<>();
    RowCollector collector = new RowCollector();
    for (NamedSheet sheet : sheets) {
      int header = SeatListHeaderRow.find(sheet.lines());
      boolean isSection =
          header < 0
              || !SeatListColumnMapping.fromHeaderNames(sheet.lines().get(header))
                  .has(Column.SECTION);
      for (int i = Math.max(0, header); i < sheet.lines().size(); i++) {
        SheetRow row = sheet.lines().get(i);
        collector.count(row.number(), isSection ? width + 1 : row.width());
        result.add(isSection ? row.withCell(width, i == header ? "Section" : sheet.name()) : row);
      }
    }
    return result;
  }
}
