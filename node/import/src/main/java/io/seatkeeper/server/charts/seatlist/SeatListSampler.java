package io.seatkeeper.server.charts.seatlist;

import io.seatkeeper.server.question.ListSample;
import io.seatkeeper.server.question.ListSample.Line;
import io.seatkeeper.server.sheets.values.DateCorruptedRange;
import io.seatkeeper.server.sheets.values.ExampleCollector;
import io.seatkeeper.server.sheets.values.SeatListColumnMapping;
import io.seatkeeper.server.sheets.values.SheetRow;
import java.util.List;
import java.util.function.IntFunction;

/** Builds the preview of a spreadsheet's first rows. */
public final class SeatListSampler {
  private static final int MAX_LINES = 6;
  private static final int MAX_COLUMNS = 40;

  private SeatListSampler() {}

  /** The beginning of a plan, or of a list whose columns have no meanings yet. */
  static ListSample sample(List<SheetRow> lines) {
    return sample(lines, 0, SeatListColumnMapping.fromOption(List.of()));
  }

  /** The lines from one on, headers included. */
  public static ListSample sample(List<SheetRow> lines, int from, SeatListColumnMapping columns) {
    return sample(lines, from, MAX_COLUMNS, columns::optionValues);
  }

  /**
   * The same for any kind of list.
   *
   * @param words gives the meanings of so many columns
   */
  public static ListSample sample(
      List<SheetRow> lines, int from, int maxColumns, IntFunction<List<String>> words) {
    List<SheetRow> first =
        lines.stream()
            .skip(Math.max(0, from))
            .filter(line -> !line.isEmpty())
            .limit(MAX_LINES)
            .toList();
    int width = Math.min(maxColumns, first.stream().mapToInt(SheetRow::width).max().orElse(0));
    return new ListSample(
        words.apply(width),
        first.stream()
            .map(line ->
                new Line(
                    line.number(),
                    line.cells().stream().limit(width).map(SeatListSampler::previewText).toList()))
            .toList(),
        null,
        null);
  }

  private static String previewText(String cell) {
    return ExampleCollector.truncate(DateCorruptedRange.displayText(cell));
  }
}
