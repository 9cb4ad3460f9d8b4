package io.seatkeeper.server.imports.guests;

import static io.seatkeeper.server.imports.columns.ImportColumnKind.COUNT;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.FIRST_SEAT;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.LAST_SEAT;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.SEAT;
import static io.seatkeeper.server.imports.guests.PlaceColumnHints.columnsOf;

import io.seatkeeper.server.imports.columns.ImportColumnKind;
import io.seatkeeper.server.question.SeatListImportQuestion.Code;
import io.seatkeeper.server.sheets.columns.ColumnReview;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Finds the last seats and quantities that turn a guest list's single seats into blocks. */
final class SeatBlockHints {
  private final ColumnReview review;
  private final PlaceSample sample;
  private final Map<Integer, ImportColumnKind> read;
  private final List<Integer> counts;

  /**
   * @param read the place columns whose headings are known
   */
  SeatBlockHints(ColumnReview review, PlaceSample sample, Map<Integer, ImportColumnKind> read) {
    this.review = review;
    this.sample = sample;
    this.read = read;
    this.counts = columnsOf(review, COUNT.parameterName()).boxed().toList();
  }

  /** Returns the reading with blocks, or the given one if the list has none. */
  PlaceTrial complete(PlaceTrial single, List<Integer> possibleLastSeats) {
    return counts.isEmpty() ? withLastSeat(single, possibleLastSeats) : withFirstSeat(single);
  }

  /**
   * Many numbers would make blocks, such as an age, so a last seat must either complete a column
   * headed as the first seat, or directly follow an unknown one. Unknown blocks that begin at
   * different seats hardly all end at the same one, and ranges have their own ends.
   */
  private PlaceTrial withLastSeat(PlaceTrial single, List<Integer> candidates) {
    boolean beginAlike =
        single.columns().entrySet().stream()
            .filter(column -> column.getValue() == SEAT || column.getValue() == FIRST_SEAT)
            .allMatch(column -> review.profile(column.getKey()).isConstant());
    return candidates.stream()
        .filter(column -> !single.columns().containsKey(column))
        .filter(column -> !PlaceColumnHints.isEntrance(review, column) && !isLineNumber(column))
        .filter(column ->
            read.containsValue(FIRST_SEAT)
                || (single.columns().get(column - 1) == SEAT
                    && !read.containsValue(SEAT)
                    && !single.hasRanges()
                    && (beginAlike || !review.profile(column).isConstant())))
        .map(column -> sample.trial(PlaceColumnHints.with(single.columns(), column, LAST_SEAT)))
        .filter(blocks -> fitsNearlyAsWell(blocks, single))
        .filter(blocks -> !blocks.places().equals(single.places()))
        .max(PlaceTrial.BY_FIT)
        .filter(blocks -> !hasBetterQuantity(single, blocks))
        .orElse(single);
  }

  private boolean hasBetterQuantity(PlaceTrial single, PlaceTrial blocks) {
    return findQuantity(single)
        .filter(column -> withQuantity(single, column).placedRows() > blocks.placedRows())
        .isPresent();
  }

  private PlaceTrial withQuantity(PlaceTrial single, int column) {
    return sample.trial(single.columns(), row -> QuantityHints.sum(row, List.of(column)));
  }

  private boolean isLineNumber(int column) {
    return column == 0 && PlaceColumnHints.ascends(review.lines(), column);
  }

  /** Beside a quantity, an unknown column with one seat for several people has the first seat. */
  private PlaceTrial withFirstSeat(PlaceTrial single) {
    if (read.containsValue(SEAT)
        || !single.has(SEAT)
        || single.has(LAST_SEAT)
        || single.hasRanges()) {
      return single;
    }
    SortedMap<Integer, ImportColumnKind> columns = new TreeMap<>(single.columns());
    columns.replaceAll((_, kind) -> kind == SEAT ? FIRST_SEAT : kind);
    PlaceTrial blocks = sample.trial(columns, row -> QuantityHints.sum(row, counts));
    return blocks.hasRanges() && fitsNearlyAsWell(blocks, single) ? blocks : single;
  }

  /** A first seat without a last one needs a quantity, even if all guests have the same. */
  Optional<Integer> findQuantity(PlaceTrial single) {
    if (!counts.isEmpty() || !single.has(FIRST_SEAT) || single.has(LAST_SEAT) || single.has(SEAT)) {
      return Optional.empty();
    }
    return columnsOf(review, "")
        .filter(column -> !single.columns().containsKey(column))
        .filter(column -> QuantityHints.isQuantity(review.profile(column)))
        .filter(column -> !PlaceColumnHints.ascends(review.lines(), column))
        .limit(PlaceColumnHints.MAX_CANDIDATES)
        .boxed()
        .filter(column -> {
          PlaceTrial blocks = withQuantity(single, column);
          return blocks.hasRanges() && fitsNearlyAsWell(blocks, single);
        })
        .findFirst();
  }

  /**
   * A typing error spoils one block. If that hid the column, every guest would get a single seat,
   * and nobody would hear of the error.
   */
  private static boolean fitsNearlyAsWell(PlaceTrial blocks, PlaceTrial single) {
    return 3 * blocks.placedRows() >= 2 * single.placedRows();
  }

  /**
   * Asks about the numbers on each side of an unknown seat column. If they are the same in all
   * rows, their values cannot tell a price from a quantity or an end of the blocks.
   */
  void doubtNeighbours(Map<Integer, ImportColumnKind> kinds) {
    List<Integer> unreadColumns = columnsOf(review, "").boxed().toList();
    kinds.keySet().stream()
        .filter(column -> kinds.get(column) == SEAT && !read.containsKey(column))
        .flatMap(seat -> Stream.of(seat - 1, seat + 1))
        .filter(column -> unreadColumns.contains(column) && !kinds.containsKey(column))
        .map(review::profile)
        .filter(column -> column.isConstant() && !column.values().isEmpty())
        .filter(QuantityHints::isQuantity)
        .forEach(column ->
            review.addDoubt(
                new ColumnReview.Doubt(
                    Code.UNKNOWN_COLUMN,
                    List.of(column.column()),
                    "The values in %s may be a quantity, or a first or last seat."
                        .formatted(column.describe()))));
  }
}
