package io.seatkeeper.server.imports.guests;

import static io.seatkeeper.server.imports.columns.ImportColumnKind.ROW;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.SEAT;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.SECTION;

import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.server.imports.columns.ImportColumnKind;
import io.seatkeeper.server.sheets.columns.CellWords;
import io.seatkeeper.server.sheets.columns.ColumnProfile;
import io.seatkeeper.server.sheets.columns.ValueShape;
import io.seatkeeper.server.sheets.values.SheetRow;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** Some rows of a guest list, in which to look up the places that a choice of columns names. */
final class PlaceSample {
  // These bound the work for a list of any size.
  static final int MAX_CELL_LENGTH = 100;
  private static final int FIRST_ROWS = 20;
  private static final int MAX_SAMPLED_VALUES = 8;
  private static final int MAX_SAMPLED_ROWS = 100;

  private final Venue venue;
  private final VenueLabelParts labels;
  private final SeatNameResolver resolver;
  private final List<SheetRow> rows;

  PlaceSample(
      Venue venue,
      VenueLabelParts labels,
      SeatNameResolver resolver,
      List<SheetRow> lines,
      List<Integer> columns) {
    this.venue = venue;
    this.labels = labels;
    this.resolver = resolver;
    this.rows = pick(lines, columns);
  }

  /**
   * The rows in which a column first has each of its values, and then the first rows. A single
   * standing place at the end of a long list is thus among them.
   */
  private static List<SheetRow> pick(List<SheetRow> lines, List<Integer> columns) {
    Map<Integer, Set<String>> seenValues = new HashMap<>();
    List<SheetRow> sample = new ArrayList<>();
    for (SheetRow row : lines) {
      if (sample.size() < MAX_SAMPLED_ROWS
          && columns.stream().allMatch(at -> row.cell(at).length() <= MAX_CELL_LENGTH)) {
        boolean isNew = sample.size() < FIRST_ROWS;
        for (int column : columns) {
          Set<String> values = seenValues.computeIfAbsent(column, _ -> new HashSet<>());
          String cell = row.cell(column);
          isNew |= (values.size() < MAX_SAMPLED_VALUES || cell.isEmpty()) && values.add(cell);
        }
        if (isNew) {
          sample.add(row);
        }
      }
    }
    return sample;
  }

  /**
   * Whether a column names another section or row than the one in which a seat was found. Ignoring
   * it would book A1 in the stalls for a guest whom the list puts on the balcony.
   */
  boolean contradicts(ColumnProfile column, ImportColumnKind kind, PlaceTrial trial) {
    if (column.shape() == ValueShape.SMALL_NUMBER) {
      return false;
    }
    for (int i = 0; i < rows.size(); i++) {
      String name = text(rows.get(i), column.column(), kind);
      // Beside a seat that names its own section or row, as B2 does, the column is something else.
      String seat = cells(trial.columns(), rows.get(i), SEAT).findFirst().orElse("");
      if (!name.isEmpty()
          && labels.hasWordsOf(kind, name)
          && trial.places().get(i).stream()
              .filter(object -> labels.omits(seat, kind, object))
              .anyMatch(object -> !labels.isIn(object, kind, name))) {
        return true;
      }
    }
    return false;
  }

  PlaceTrial trial(SortedMap<Integer, ImportColumnKind> columns) {
    return trial(columns, _ -> 1);
  }

  PlaceTrial trial(SortedMap<Integer, ImportColumnKind> columns, ToLongFunction<SheetRow> count) {
    List<List<Integer>> places =
        rows.stream().map(row -> find(columns, row, count.applyAsLong(row))).toList();
    Set<Integer> takenObjects = new HashSet<>();
    int placedRows = 0;
    for (List<Integer> objects : places) {
      boolean isPlaced = !objects.isEmpty();
      for (int object : objects) {
        isPlaced &= venue.areaOf(object) >= 0 || takenObjects.add(object);
      }
      placedRows += isPlaced ? 1 : 0;
    }
    return new PlaceTrial(columns, places, placedRows);
  }

  private List<Integer> find(
      SortedMap<Integer, ImportColumnKind> columns, SheetRow row, long count) {
    return resolver.find(
        String.join(" ", cells(columns, row, SECTION).distinct().toList()),
        cells(columns, row, ROW).findFirst().orElse(""),
        GuestPlaceReader.seatText(kind -> cells(columns, row, kind).findFirst().orElse(""), count),
        row);
  }

  private Stream<String> cells(
      SortedMap<Integer, ImportColumnKind> columns, SheetRow row, ImportColumnKind kind) {
    return columns.entrySet().stream()
        .filter(column -> column.getValue() == kind)
        .map(column -> text(row, column.getKey(), kind))
        .filter(cell -> !cell.isEmpty());
  }

  private String text(SheetRow row, int column, ImportColumnKind kind) {
    String cell = row.cell(column);
    return CellWords.isPlaceholder(cell) && !labels.has(kind, cell) ? "" : cell;
  }
}
