package io.seatkeeper.server.imports.columns;

import io.seatkeeper.server.sheets.columns.ColumnAnswer;
import io.seatkeeper.server.sheets.values.SheetRow;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The meaning of each column of a list of guests or codes. */
final class ImportColumns {
  private final SheetRow headers;
  private final Map<ImportColumnKind, List<Integer>> columns =
      new EnumMap<>(ImportColumnKind.class);
  private final Map<Integer, Integer> ranks = new HashMap<>();

  ImportColumns(SheetRow headers) {
    this.headers = headers;
  }

  /** The mapping that answers describe. */
  static ImportColumns of(SheetRow headers, List<ColumnAnswer> answers) {
    ImportColumns result = new ImportColumns(headers);
    for (int column = 0; column < answers.size(); column++) {
      result.setKind(column, ImportColumnKind.ofParameter(answers.get(column).meaning()));
    }
    return result;
  }

  /** Gives a column a meaning; null takes it away. */
  void setKind(int column, @Nullable ImportColumnKind kind) {
    columns.values().forEach(indexes -> indexes.remove(Integer.valueOf(column)));
    columns.values().removeIf(List::isEmpty);
    if (kind != null) {
      ranks.put(
          column,
          kind.usesAllColumns()
              ? ImportColumnKind.PLAIN
              : ImportColumnKind.headerRank(headers.cell(column)));
      List<Integer> kindColumns = columns.computeIfAbsent(kind, _ -> new ArrayList<>());
      kindColumns.add(column);
      kindColumns.sort(
          Comparator.comparingInt(this::rank).thenComparing(Comparator.naturalOrder()));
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
        .filter(entry -> entry.getValue().contains(column))
        .map(Map.Entry::getKey)
        .findFirst()
        .orElse(null);
  }

  /** The kinds of the first columns, as named in the query parameter {@code columns}. */
  List<String> kindNames(int width) {
    List<String> words = new ArrayList<>(Collections.nCopies(width, ""));
    columns.forEach((kind, indexes) ->
        indexes.stream()
            .filter(column -> column < width)
            .forEach(column -> words.set(column, kind.parameterName())));
    return words;
  }
}
