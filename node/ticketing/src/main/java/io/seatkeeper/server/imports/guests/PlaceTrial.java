package io.seatkeeper.server.imports.guests;

import static io.seatkeeper.server.imports.columns.ImportColumnKind.FIRST_SEAT;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.LAST_SEAT;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.ROW;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.SEAT;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.SECTION;

import io.seatkeeper.server.imports.columns.ImportColumnKind;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;

/**
 * A combination of columns, tried on a {@link PlaceSample}.
 *
 * @param places the objects that each row names; none where the venue has no match
 * @param placedRows how many rows name an area, or seats that no earlier row has
 */
record PlaceTrial(
    SortedMap<Integer, ImportColumnKind> columns, List<List<Integer>> places, int placedRows) {
  /** In their usual order. */
  static final List<ImportColumnKind> KINDS = List.of(SECTION, ROW, SEAT, FIRST_SEAT, LAST_SEAT);

  /** Of combinations that find equally many places, the fullest and most usual one wins. */
  static final Comparator<PlaceTrial> BY_FIT =
      Comparator.comparingInt(PlaceTrial::placedRows)
          .thenComparingInt(trial -> trial.columns().size())
          .thenComparing(trial -> trial.has(SEAT) || !trial.has(ROW))
          .thenComparing(PlaceTrial::hasRanges)
          .thenComparing(PlaceTrial::hasUsualOrder)
          .thenComparingInt(trial -> -trial.span());

  boolean has(ImportColumnKind kind) {
    return columns.containsValue(kind);
  }

  boolean hasUsualOrder() {
    List<ImportColumnKind> kinds = List.copyOf(columns.values());
    return kinds.equals(kinds.stream().sorted(Comparator.comparingInt(KINDS::indexOf)).toList());
  }

  /** Unlike a single number, a range or list of seats can hardly be anything else. */
  boolean hasRanges() {
    return places.stream().anyMatch(objects -> objects.size() > 1);
  }

  boolean standsApart(int column) {
    return columns.size() > 1
        && !columns.containsKey(column - 1)
        && !columns.containsKey(column + 1);
  }

  int span() {
    return columns.isEmpty() ? 0 : columns.lastKey() - columns.firstKey();
  }
}
