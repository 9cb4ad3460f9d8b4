package io.seatkeeper.server.api.admin.imports;

import static io.seatkeeper.server.api.admin.lists.ImportColumnKind.COUNT;
import static io.seatkeeper.server.api.admin.lists.ImportColumnKind.FIRST_SEAT;
import static io.seatkeeper.server.api.admin.lists.ImportColumnKind.LAST_SEAT;
import static io.seatkeeper.server.api.admin.lists.ImportColumnKind.ROW;
import static io.seatkeeper.server.api.admin.lists.ImportColumnKind.SEAT;
import static io.seatkeeper.server.api.admin.lists.ImportColumnKind.SECTION;

import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.server.api.admin.lists.ImportColumnKind;
import io.seatkeeper.server.api.admin.lists.ListCells;
import io.seatkeeper.server.api.inventory.context.EventMetadata;
import io.seatkeeper.server.cells.SeatRangeCell;
import io.seatkeeper.server.cells.SheetRow;
import io.seatkeeper.server.columns.ColumnProfile;
import io.seatkeeper.server.columns.ColumnReview;
import io.seatkeeper.server.question.SeatListImportQuestion.Code;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the sections, rows and seats in a guest list's columns whose headings are unknown.
 *
 * <p>One column alone says little: 3 may be a row, a seat or a quantity. So every combination of
 * likely columns is tried on a sample of the list, and the one that finds the most places in the
 * venue is proposed. Neither the language nor the order of the columns matters.
 */
final class PlaceColumnHints {
  private static final SheetRow NO_ROW = new SheetRow(0, List.of());

  private static final int MAX_UNSHARED_ROWS = 4;

  // These bound the work for a list of any size.
  private static final int MAX_CANDIDATES = 5;
  private static final int MAX_TRIED_VALUES = 20;

  private final Venue venue;
  private final VenueLabelParts labels;
  private final SeatNameResolver resolver;

  PlaceColumnHints(EventMetadata event, VenueLabelParts labels) {
    this.venue = event.venue();
    this.labels = labels;
    this.resolver = new SeatNameResolver(event, Long.MAX_VALUE);
  }

  /** Whether a column of words, such as Stalls or Floor, names places rather than people. */
  boolean namesPlaces(ColumnProfile column) {
    return venue.spotCount() > 1
        && Stream.of(SECTION, ROW, SEAT).anyMatch(kind -> fits(kind, column));
  }

  /** Proposes, and asks about, the unread columns that change which places the list names. */
  void review(ColumnReview review) {
    if (venue.spotCount() == 1) {
      return;
    }
    SortedMap<Integer, ImportColumnKind> read = new TreeMap<>();
    PlaceTrial.KINDS.forEach(
        kind -> columnsOf(review, kind.parameterName()).forEach(at -> read.put(at, kind)));
    Map<ImportColumnKind, List<Integer>> fitting = fittingColumns(review, read);
    if (fitting.values().stream().allMatch(List::isEmpty) && !read.containsValue(FIRST_SEAT)) {
      return;
    }
    PlaceSample sample =
        new PlaceSample(
            venue,
            labels,
            resolver,
            review.lines(),
            Stream.concat(read.keySet().stream(), fitting.values().stream().flatMap(List::stream))
                .distinct()
                .toList());
    Map<ImportColumnKind, List<Integer>> candidates = nearest(fitting, read.keySet());

    PlaceTrial asRead = sample.trial(read);
    List<PlaceTrial> trials =
        Stream.concat(combinations(read, candidates).stream(), neighbours(read, fitting))
            .distinct()
            .map(columns -> sample.trial(columns))
            .filter(trial -> mayReplace(trial, asRead))
            .toList();
    PlaceTrial best = choose(review, trials, asRead);
    List<Integer> counts = columnsOf(review, COUNT.parameterName()).boxed().toList();
    best =
        counts.isEmpty()
            ? withLastSeat(review, best, read, fitting.getOrDefault(LAST_SEAT, List.of()), sample)
            : withFirstSeat(best, read, counts, sample);
    SortedMap<Integer, ImportColumnKind> found = new TreeMap<>(best.columns());
    for (ImportColumnKind kind : List.of(SECTION, ROW)) {
      for (int column : candidates.getOrDefault(kind, List.of())) {
        if (!found.containsValue(kind)
            && !found.containsKey(column)
            && sample.contradicts(review.profile(column), kind, best)) {
          found.put(column, kind);
        }
      }
    }
    if (counts.isEmpty() && best.has(FIRST_SEAT) && !best.has(LAST_SEAT) && !best.has(SEAT)) {
      findBlockSize(review, best, sample).ifPresent(column -> found.putIfAbsent(column, COUNT));
    }
    found.keySet().removeAll(read.keySet());
    found.forEach((column, kind) -> propose(review, column, kind));
  }

  private static void propose(ColumnReview review, int column, ImportColumnKind kind) {
    review.propose(column, kind.parameterName());
    review.addDoubt(
        new ColumnReview.Doubt(
            Code.UNKNOWN_COLUMN,
            List.of(column),
            "The values in %s may change which places are booked, and look like %s."
                .formatted(review.profile(column).describe(), kind.parameterName())));
  }

  private static IntStream columnsOf(ColumnReview review, String meaning) {
    List<String> meanings = review.proposedMeanings();
    return IntStream.range(0, meanings.size()).filter(at -> meanings.get(at).equals(meaning));
  }

  /**
   * The label 3-5 becomes three seats beside any number that is taken for a row. So a reading that
   * places no more rows than the known headings do must at least be in the usual layout.
   */
  private static boolean mayReplace(PlaceTrial trial, PlaceTrial asRead) {
    return trial.placedRows() > asRead.placedRows()
        || (trial.hasUsualOrder() && trial.span() < trial.columns().size());
  }

  /**
   * Line numbers never repeat and have no typing errors, so they often place more rows than the
   * real seats do. They are taken for places only if the other columns fail for most rows.
   */
  private static PlaceTrial choose(
      ColumnReview review, List<PlaceTrial> trials, PlaceTrial asRead) {
    Map<Integer, Boolean> ascending = new HashMap<>();
    IntPredicate ascends =
        column ->
            !asRead.columns().containsKey(column)
                && ascending.computeIfAbsent(column, _ -> ascends(review.lines(), column));
    PlaceTrial best = trials.stream().max(PlaceTrial.BY_FIT).orElse(asRead);
    PlaceTrial unnumbered =
        trials.stream()
            .filter(trial -> !usesLineNumbers(trial, review.lines(), ascends))
            .max(PlaceTrial.BY_FIT)
            .orElse(asRead);
    PlaceTrial chosen = 2 * unnumbered.placedRows() > best.placedRows() ? unnumbered : best;
    return chosen.placedRows() < asRead.placedRows() || chosen.places().equals(asRead.places())
        ? asRead
        : chosen;
  }

  private static boolean ascends(List<SheetRow> lines, int column) {
    return lines.size() > 1
        && ListCells.parseWhole(lines.getFirst().cell(column)) >= 0
        && IntStream.range(1, lines.size())
            .allMatch(
                at ->
                    ListCells.parseWhole(lines.get(at).cell(column))
                        > ListCells.parseWhole(lines.get(at - 1).cell(column)));
  }

  /**
   * Seats may ascend too, but they stand beside their row. Rows and sections do so only in a short
   * list, as guests share them.
   */
  private static boolean usesLineNumbers(
      PlaceTrial trial, List<SheetRow> lines, IntPredicate ascends) {
    return trial.columns().keySet().stream()
        .filter(ascends::test)
        .anyMatch(
            column ->
                (column == 0 && lines.getFirst().cell(column).equals("1"))
                    || (trial.columns().get(column) != SEAT && lines.size() > MAX_UNSHARED_ROWS)
                    || trial.standsApart(column));
  }

  /** A section can take two columns, such as Balcony and Left, so it is always looked for. */
  private Map<ImportColumnKind, List<Integer>> fittingColumns(
      ColumnReview review, Map<Integer, ImportColumnKind> read) {
    Map<ImportColumnKind, List<Integer>> fitting = new EnumMap<>(ImportColumnKind.class);
    for (ImportColumnKind kind : List.of(SECTION, ROW, SEAT, LAST_SEAT)) {
      boolean isRead = read.containsValue(kind) || (kind == SEAT && read.containsValue(FIRST_SEAT));
      if (kind == SECTION || !isRead) {
        fitting.put(
            kind,
            columnsOf(review, "")
                .filter(column -> !QuantityHints.isMeasure(review.profile(column)))
                .filter(column -> fits(kind, review.profile(column)))
                .boxed()
                .toList());
      }
    }
    return fitting;
  }

  /** The few columns of each kind that are tried in every combination. */
  private static Map<ImportColumnKind, List<Integer>> nearest(
      Map<ImportColumnKind, List<Integer>> fitting, Set<Integer> read) {
    Map<ImportColumnKind, List<Integer>> nearest = new EnumMap<>(fitting);
    nearest.replaceAll(
        (_, columns) ->
            columns.stream()
                .sorted(Comparator.comparingInt(column -> distance(column, read)))
                .limit(MAX_CANDIDATES)
                .sorted()
                .toList());
    return nearest;
  }

  /** Adjacent columns in the usual order are tried wherever they stand in a wide list. */
  private static Stream<SortedMap<Integer, ImportColumnKind>> neighbours(
      SortedMap<Integer, ImportColumnKind> read, Map<ImportColumnKind, List<Integer>> fitting) {
    return fitting.getOrDefault(SEAT, List.of()).stream()
        .flatMap(
            seat -> {
              Map<ImportColumnKind, List<Integer>> beside =
                  Map.of(
                      SECTION, within(fitting.getOrDefault(SECTION, List.of()), seat - 2, seat),
                      ROW, within(fitting.getOrDefault(ROW, List.of()), seat - 1, seat),
                      SEAT, List.of(seat));
              return combinations(read, beside).stream()
                  .filter(columns -> columns.get(seat) == SEAT);
            });
  }

  private static List<Integer> within(List<Integer> columns, int from, int before) {
    return IntStream.range(from, before).boxed().filter(columns::contains).toList();
  }

  private static int distance(int column, Set<Integer> others) {
    return others.stream().mapToInt(other -> Math.abs(other - column)).min().orElse(0);
  }

  /** Half of the values suffice, so that a typing error does not hide the column. */
  private boolean fits(ImportColumnKind kind, ColumnProfile column) {
    List<String> tried =
        column.values().stream().limit(MAX_TRIED_VALUES).map(ColumnProfile.Value::text).toList();
    return !tried.isEmpty()
        && 2 * tried.stream().filter(text -> fits(kind, text)).count() >= tried.size();
  }

  private boolean fits(ImportColumnKind kind, String text) {
    if (text.length() > PlaceSample.MAX_CELL_LENGTH) {
      return false;
    }
    if (kind == LAST_SEAT) {
      return SeatRangeCell.isNumber(text) && labels.has(SEAT, text);
    }
    if (kind != SEAT) {
      return labels.hasWordsOf(kind, text) || (kind == ROW && labels.hasSectionAndRow(text));
    }
    List<String> names = SeatRangeCell.of(text, true, NO_ROW).names();
    return (!names.isEmpty() && names.stream().allMatch(name -> labels.has(SEAT, name)))
        || labels.hasWordsOf(SEAT, text)
        || !resolver.find("", "", text, NO_ROW).isEmpty();
  }

  /** The columns that are read, with at most one more for each of section, row and seat. */
  private static List<SortedMap<Integer, ImportColumnKind>> combinations(
      SortedMap<Integer, ImportColumnKind> read, Map<ImportColumnKind, List<Integer>> candidates) {
    List<SortedMap<Integer, ImportColumnKind>> all = new ArrayList<>(List.of(read));
    for (ImportColumnKind kind : List.of(SECTION, ROW, SEAT)) {
      for (SortedMap<Integer, ImportColumnKind> columns : List.copyOf(all)) {
        candidates.getOrDefault(kind, List.of()).stream()
            .filter(column -> !columns.containsKey(column))
            .forEach(column -> all.add(with(columns, column, kind)));
      }
    }
    return all;
  }

  private static SortedMap<Integer, ImportColumnKind> with(
      SortedMap<Integer, ImportColumnKind> columns, int column, ImportColumnKind kind) {
    SortedMap<Integer, ImportColumnKind> more = new TreeMap<>(columns);
    more.put(column, kind);
    return more;
  }

  /**
   * Adds a column that turns single seats into blocks. Many numbers would, such as an age, so it
   * must either complete a column headed as the first seat, or directly follow an unknown one.
   * Unknown blocks that begin at different seats hardly all end at the same one.
   */
  private PlaceTrial withLastSeat(
      ColumnReview review,
      PlaceTrial best,
      Map<Integer, ImportColumnKind> read,
      List<Integer> candidates,
      PlaceSample sample) {
    boolean beginAlike =
        best.columns().entrySet().stream()
            .filter(column -> column.getValue() == SEAT || column.getValue() == FIRST_SEAT)
            .allMatch(column -> review.profile(column.getKey()).isConstant());
    return candidates.stream()
        .filter(column -> !best.columns().containsKey(column))
        .filter(
            column ->
                read.containsValue(FIRST_SEAT)
                    || (best.columns().get(column - 1) == SEAT
                        && !read.containsValue(SEAT)
                        && (beginAlike || !review.profile(column).isConstant())))
        .map(column -> sample.trial(with(best.columns(), column, LAST_SEAT)))
        .filter(blocks -> blocks.placedRows() >= best.placedRows())
        .filter(blocks -> !blocks.places().equals(best.places()))
        .max(PlaceTrial.BY_FIT)
        .orElse(best);
  }

  /** A first seat without a last one needs a quantity, even if all guests have the same. */
  private OptionalInt findBlockSize(ColumnReview review, PlaceTrial best, PlaceSample sample) {
    return columnsOf(review, "")
        .filter(column -> !best.columns().containsKey(column))
        .filter(column -> QuantityHints.isQuantity(review.profile(column)))
        .filter(column -> !ascends(review.lines(), column))
        .limit(MAX_CANDIDATES)
        .filter(
            column -> {
              PlaceTrial blocks =
                  sample.trial(best.columns(), row -> QuantityHints.sum(row, List.of(column)));
              return blocks.hasRanges() && blocks.placedRows() >= best.placedRows();
            })
        .findFirst();
  }

  /** Beside a quantity, an unknown column with one seat for several people has the first seat. */
  private PlaceTrial withFirstSeat(
      PlaceTrial best,
      Map<Integer, ImportColumnKind> read,
      List<Integer> counts,
      PlaceSample sample) {
    if (read.containsValue(SEAT) || !best.has(SEAT) || best.has(LAST_SEAT) || best.hasRanges()) {
      return best;
    }
    SortedMap<Integer, ImportColumnKind> columns = new TreeMap<>(best.columns());
    columns.replaceAll((_, kind) -> kind == SEAT ? FIRST_SEAT : kind);
    PlaceTrial blocks = sample.trial(columns, row -> QuantityHints.sum(row, counts));
    return blocks.hasRanges() && blocks.placedRows() >= best.placedRows() ? blocks : best;
  }
}
