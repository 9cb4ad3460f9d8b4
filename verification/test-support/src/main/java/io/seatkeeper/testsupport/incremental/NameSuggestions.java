package io.seatkeeper.testsupport.incremental;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/** Suggests similar names for a mistyped one. */
final class NameSuggestions {
  private static final int MAX_SUGGESTIONS = 5;

  private NameSuggestions() {}

  static List<String> closestTo(String name, Collection<String> names) {
    String query = name.toLowerCase(Locale.ROOT);
    return names.stream()
        .distinct()
        .sorted(
            Comparator.comparingInt((String word) -> distance(query, word.toLowerCase(Locale.ROOT)))
                .thenComparing(Comparator.naturalOrder()))
        .limit(MAX_SUGGESTIONS)
        .toList();
  }

  /** Returns the edit distance; 0 for a substring. */
  private static int distance(String query, String name) {
    if (name.contains(query)) {
      return 0;
    }
    int[] row = new int[name.length() + 1];
    for (int column = 0; column < row.length; column++) {
      row[column] = column;
    }
    for (int line = 1; line <= query.length(); line++) {
      int corner = row[0];
      row[0] = line;
      for (int column = 1; column < row.length; column++) {
        int substitution = corner + (query.charAt(line - 1) == name.charAt(column - 1) ? 0 : 1);
        corner = row[column];
        row[column] = Math.min(substitution, Math.min(row[column], row[column - 1]) + 1);
      }
    }
    return row[name.length()];
  }
}
