package io.seatkeeper.server.api.admin.imports;

import io.seatkeeper.server.cells.DateCorruptedRange;
import io.seatkeeper.server.cells.SheetRow;
import io.seatkeeper.server.text.NormalizedText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The meaning of each column of a list of guests or codes. */
final class ImportColumns {
  private static final Set<String> PLACEHOLDERS = Set.of("nan", "n/a", "null", "none", "-");

  private final SheetRow headers;
  private final Map<ImportColumnKind, List<Integer>> columns =
      new EnumMap<>(ImportColumnKind.class);
  private final Map<Integer, Integer> ranks = new HashMap<>();

  ImportColumns(SheetRow headers) {
    this.headers = headers;
  }

  /** A cell's text; empty for placeholders such as "n/a". */
  static String cellText(SheetRow row, int column) {
    String cell = row.cell(column);
    return cell.length() < 5 && PLACEHOLDERS.contains(cell.toLowerCase(Locale.ROOT)) ? "" : cell;
  }

  /** Gives a column a meaning; null takes it away. */
  void setKind(int column, @Nullable ImportColumnKind kind) {
    columns.values().forEach(some -> some.remove(Integer.valueOf(column)));
    columns.values().removeIf(List::isEmpty);
    if (kind != null) {
      ranks.put(
          column,
          kind.usesAllColumns()
              ? ImportColumnKind.PLAIN
              : ImportColumnKind.headerRank(headers.cell(column)));
      List<Integer> its = columns.computeIfAbsent(kind, _ -> new ArrayList<>());
      its.add(column);
      its.sort(Comparator.comparingInt(this::rank).thenComparing(Comparator.naturalOrder()));
    }
  }

  int rank(int column) {
    return ranks.getOrDefault(column, ImportColumnKind.PLAIN);
  }

  /** The columns of a kind, in order of precedence. */
  List<Integer> indexesOf(ImportColumnKind kind) {
    return List.copyOf(columns.getOrDefault(kind, List.of()));
  }

  Set<ImportColumnKind> kinds() {
    return new LinkedHashSet<>(columns.keySet());
  }

  boolean has(ImportColumnKind kind) {
    return columns.containsKey(kind);
  }

  @Nullable ImportColumnKind kindOf(int column) {
    return columns.entrySet().stream()
        .filter(each -> each.getValue().contains(column))
        .map(Map.Entry::getKey)
        .findFirst()
        .orElse(null);
  }

  /** The first value that a row has in the columns of a kind; empty for none. */
  String cell(SheetRow row, ImportColumnKind kind) {
    return cell(row, kind, _ -> true);
  }

  private String cell(SheetRow row, ImportColumnKind kind, IntPredicate ranked) {
    for (int column : columns.getOrDefault(kind, List.of())) {
      String cell = cellText(row, column);
      if (!cell.isEmpty() && ranked.test(rank(column))) {
        return cell;
      }
    }
    return "";
  }

  /** All values that a row has in the columns of a kind. */
  List<String> cells(SheetRow row, ImportColumnKind kind) {
    return columns.getOrDefault(kind, List.of()).stream()
        .map(column -> DateCorruptedRange.displayText(cellText(row, column)))
        .filter(cell -> !cell.isEmpty())
        .toList();
  }

  /** The attendee's name, or else the buyer's. */
  String personName(SheetRow row) {
    for (int rank = ImportColumnKind.PLAIN - 1; rank <= ImportColumnKind.PLAIN + 1; rank++) {
      int wanted = rank;
      String name =
          personName(
              kind -> DateCorruptedRange.displayText(cell(row, kind, each -> each == wanted)));
      if (!name.isEmpty()) {
        return name;
      }
    }
    return "";
  }

  /** Beside a first name, "Name" is the last one; beside a last name it is the first. */
  private String personName(Function<ImportColumnKind, String> cell) {
    String first = cell.apply(ImportColumnKind.FIRST_NAME);
    String last = cell.apply(ImportColumnKind.LAST_NAME);
    boolean isWhole =
        has(ImportColumnKind.FIRST_NAME)
            && has(ImportColumnKind.LAST_NAME)
            && !(first + last).isEmpty();
    return NormalizedText.stripInvisible(
        Stream.of(first, isWhole ? "" : cell.apply(ImportColumnKind.NAME), last)
            .filter(part -> !part.isEmpty())
            .collect(Collectors.joining(" ")));
  }

  /** The kinds of the first columns, as named in the query parameter {@code columns}. */
  List<String> kindNames(int width) {
    List<String> words = new ArrayList<>(Collections.nCopies(width, ""));
    columns.forEach(
        (kind, its) ->
            its.stream()
                .filter(column -> column < width)
                .forEach(column -> words.set(column, kind.parameterName())));
    return words;
  }
}
