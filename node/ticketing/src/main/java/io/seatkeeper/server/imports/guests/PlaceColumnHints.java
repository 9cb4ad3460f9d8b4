package io.seatkeeper.server.imports.guests;

import static io.seatkeeper.server.imports.columns.ImportColumnKind.COUNT;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.FIRST_SEAT;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.LAST_SEAT;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.ROW;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.SEAT;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.SECTION;

import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.server.imports.columns.ImportColumnKind;
import io.seatkeeper.server.imports.columns.ListCells;
import io.seatkeeper.server.imports.columns.RowStatus;
import io.seatkeeper.server.question.SeatListImportQuestion.Code;
import io.seatkeeper.server.sheets.columns.ColumnProfile;
import io.seatkeeper.server.sheets.columns.ColumnReview;
import io.seatkeeper.server.sheets.columns.ColumnVocabulary;
import io.seatkeeper.server.sheets.values.SeatRangeCell;
import io.seatkeeper.server.sheets.values.SheetRow;
import io.seatkeeper.server.state.events.EventMetadata;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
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

  /**
   * Entrances are often named after sections, and lead to others too. So they count only where they
   * help to find more places.
   */
  private static final Pattern ENTRANCES =
      Pattern.compile("entrance|doors?$|gates?$|eingang|einlass|porte$|puerta|ingresso");

  private static final int MAX_UNSHARED_ROWS = 4;

  // These bound the work for a list of any size.
  static final int MAX_CANDIDATES = 5;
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
    SortedMap<Integer, ImportColumnKind> kinds = new TreeMap<>();
    PlaceTrial.KINDS.forEach(
        kind -> columnsOf(review, kind.parameterName()).forEach(at -> kinds.put(at, kind)));
    Map<ImportColumnKind, List<Integer>> fittingColumns = fittingColumns(review, kinds);
    if (fittingColumns.values().stream().allMatch(List::isEmpty)
        && !kinds.containsValue(FIRST_SEAT)) {
      return;
    }
    PlaceSample sample =
        new PlaceSample(
            venue,
            labels,
            resolver,
            currentLines(review),
            Stream.concat(
                    kinds.keySet().stream(), fittingColumns.values().stream().flatMap(List::stream))
                .distinct()
                .toList());
    Map<ImportColumnKind, List<Integer>> candidates = nearest(fittingColumns, kinds.keySet());

    PlaceTrial asRead = sample.trial(kinds);
    List<PlaceTrial> trials =
        Stream.concat(combinations(kinds, candidates).stream(), neighbours(kinds, fittingColumns))
            .distinct()
            .map(columns -> sample.trial(columns))
            .filter(trial -> mayReplace(trial, asRead))
            .toList();
    PlaceTrial best = choose(review, trials, asRead);
    SeatBlockHints blocks = new SeatBlockHints(review, sample, kinds);
    best = blocks.complete(best, fittingColumns.getOrDefault(LAST_SEAT, List.of()));
    SortedMap<Integer, ImportColumnKind> bestColumns = new TreeMap<>(best.columns());
    for (ImportColumnKind kind : List.of(SECTION, ROW)) {
      for (int column : candidates.getOrDefault(kind, List.of())) {
        if (!bestColumns.containsValue(kind)
            && !bestColumns.containsKey(column)
            && !isEntrance(review, column)
            && sample.contradicts(review.profile(column), kind, best)) {
          bestColumns.put(column, kind);
        }
      }
    }
    blocks.findQuantity(best).ifPresent(column -> bestColumns.putIfAbsent(column, COUNT));
    blocks.doubtNeighbours(bestColumns);
    bestColumns.keySet().removeAll(kinds.keySet());
    bestColumns.forEach((column, kind) -> propose(review, column, kind));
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

  /** A refunded row's seats may have been sold again, which is no sign of a wrong column. */
  private static List<SheetRow> currentLines(ColumnReview review) {
    List<Integer> statuses = columnsOf(review, ColumnVocabulary.STATUS).boxed().toList();
    List<SheetRow> current =
        review.lines().stream()
            .filter(row -> statuses.stream().noneMatch(at -> RowStatus.hasEnded(row.cell(at))))
            .toList();
    return current.isEmpty() ? review.lines() : current;
  }

  static IntStream columnsOf(ColumnReview review, String meaning) {
    List<String> meanings = review.proposedMeanings();
    return IntStream.range(0, meanings.size()).filter(i -> meanings.get(i).equals(meaning));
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
    Map<Integer, Boolean> isAscending = new HashMap<>();
    IntPredicate ascends =
        column ->
            !asRead.columns().containsKey(column)
                && isAscending.computeIfAbsent(column, _ -> ascends(review.lines(), column));
    Comparator<PlaceTrial> byFit =
        Comparator.comparingInt(PlaceTrial::placedRows)
            .thenComparing(
                trial -> trial.columns().keySet().stream().noneMatch(at -> isEntrance(review, at)))
            .thenComparing(trial -> !seatsAllOnOne(review, trial))
            .thenComparing(PlaceTrial.BY_FIT);
    PlaceTrial best = trials.stream().max(byFit).orElse(asRead);
    PlaceTrial unnumbered =
        trials.stream()
            .filter(trial -> !usesLineNumbers(trial, review, ascends))
            .max(byFit)
            .orElse(asRead);
    PlaceTrial choice = 2 * unnumbered.placedRows() > best.placedRows() ? unnumbered : best;
    return choice.placedRows() < asRead.placedRows() || choice.places().equals(asRead.places())
        ? asRead
        : choice;
  }

  static boolean isEntrance(ColumnReview review, int column) {
    return review.profile(column).headingHas(ENTRANCES);
  }

  private static boolean seatsAllOnOne(ColumnReview review, PlaceTrial trial) {
    return trial.columns().entrySet().stream()
        .anyMatch(column -> column.getValue() == SEAT && hasOnlyOnes(review, column.getKey()));
  }

  /** An export with a line for each ticket has the quantity 1 throughout, which is also a seat. */
  private static boolean hasOnlyOnes(ColumnReview review, int column) {
    return column >= 0 && review.lines().size() > 1 && review.profile(column).allMatch("1"::equals);
  }

  static boolean ascends(List<SheetRow> lines, int column) {
    return lines.size() > 1
        && ListCells.parseWhole(lines.getFirst().cell(column)) >= 0
        && IntStream.range(1, lines.size())
            .allMatch(i ->
                ListCells.parseWhole(lines.get(i).cell(column))
                    > ListCells.parseWhole(lines.get(i - 1).cell(column)));
  }

  /**
   * Seats may ascend too, but they stand beside their row or quantity. Rows and sections do so only
   * in a short list, as guests share them.
   */
  private static boolean usesLineNumbers(
      PlaceTrial trial, ColumnReview review, IntPredicate ascends) {
    List<SheetRow> lines = review.lines();
    return trial.columns().keySet().stream()
        .filter(ascends::test)
        .anyMatch(column ->
            (column == 0 && lines.getFirst().cell(column).equals("1"))
                || (trial.columns().get(column) != SEAT && lines.size() > MAX_UNSHARED_ROWS)
                || (trial.standsApart(column) && !hasOnlyOnes(review, column - 1)));
  }

  /** A section can take two columns, such as Balcony and Left, so it is always looked for. */
  private Map<ImportColumnKind, List<Integer>> fittingColumns(
      ColumnReview review, Map<Integer, ImportColumnKind> readKinds) {
    Map<ImportColumnKind, List<Integer>> candidates = new EnumMap<>(ImportColumnKind.class);
    for (ImportColumnKind kind : List.of(SECTION, ROW, SEAT, LAST_SEAT)) {
      boolean isRead =
          readKinds.containsValue(kind) || (kind == SEAT && readKinds.containsValue(FIRST_SEAT));
      if (kind == SECTION || !isRead) {
        candidates.put(
            kind,
            columnsOf(review, "")
                .filter(column -> !QuantityHints.isMeasure(review.profile(column)))
                .filter(column -> fits(kind, review.profile(column)))
                .boxed()
                .toList());
      }
    }
    return candidates;
  }

  /** The few columns of each kind that are tried in every combination. */
  private static Map<ImportColumnKind, List<Integer>> nearest(
      Map<ImportColumnKind, List<Integer>> candidates, Set<Integer> readColumns) {
    Map<ImportColumnKind, List<Integer>> result = new EnumMap<>(candidates);
    result.replaceAll((_, columns) ->
        columns.stream()
            .sorted(Comparator.comparingInt(column -> distance(column, readColumns)))
            .limit(MAX_CANDIDATES)
            .sorted()
            .toList());
    return result;
  }

  /** Adjacent columns in the usual order are tried wherever they stand in a wide list. */
  private static Stream<SortedMap<Integer, ImportColumnKind>> neighbours(
      SortedMap<Integer, ImportColumnKind> kinds, Map<ImportColumnKind, List<Integer>> candidates) {
    return candidates.getOrDefault(SEAT, List.of()).stream()
        .flatMap(seat -> {
          Map<ImportColumnKind, List<Integer>> nearColumns =
              Map.of(
                  SECTION, within(candidates.getOrDefault(SECTION, List.of()), seat - 2, seat),
                  ROW, within(candidates.getOrDefault(ROW, List.of()), seat - 1, seat),
                  SEAT, List.of(seat));
          return combinations(kinds, nearColumns).stream()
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
    List<String> samples =
        column.values().stream().limit(MAX_TRIED_VALUES).map(ColumnProfile.Value::text).toList();
    return !samples.isEmpty()
        && 2 * samples.stream().filter(text -> fits(kind, text)).count() >= samples.size();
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
      SortedMap<Integer, ImportColumnKind> kinds, Map<ImportColumnKind, List<Integer>> candidates) {
    List<SortedMap<Integer, ImportColumnKind>> result = new ArrayList<>(List.of(kinds));
    for (ImportColumnKind kind : List.of(SECTION, ROW, SEAT)) {
      for (SortedMap<Integer, ImportColumnKind> columns : List.copyOf(result)) {
        candidates.getOrDefault(kind, List.of()).stream()
            .filter(column -> !columns.containsKey(column))
            .forEach(column -> result.add(with(columns, column, kind)));
      }
    }
    return result;
  }

  static SortedMap<Integer, ImportColumnKind> with(
      SortedMap<Integer, ImportColumnKind> columns, int column, ImportColumnKind kind) {
    SortedMap<Integer, ImportColumnKind> copy = new TreeMap<>(columns);
    copy.put(column, kind);
    return copy;
  }
}
