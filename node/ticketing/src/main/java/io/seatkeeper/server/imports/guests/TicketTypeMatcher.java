package io.seatkeeper.server.imports.guests;

import io.seatkeeper.core.command.Prices.TicketType;
import io.seatkeeper.server.sheets.columns.CellWords;
import io.seatkeeper.server.sheets.values.ColumnHeaderNormalizer;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the ticket type that a cell or a heading names. */
record TicketTypeMatcher(List<TicketType> types) {
  /** As in Adults, Children and Kinder. */
  private static final int MAX_ENDING = 3;

  private static final int MIN_STEM = 3;

  /** By key or name, in any case; null for none. */
  @Nullable TicketType exact(String text) {
    return types.stream()
        .filter(type -> type.key().equalsIgnoreCase(text) || type.name().equalsIgnoreCase(text))
        .findFirst()
        .orElse(null);
  }

  /** Also in the plural or beside other words, as in "Qty adults"; null for none or several. */
  @Nullable TicketType named(String heading) {
    TicketType match = exact(heading);
    String whole = CellWords.normalise(heading);
    match = match != null ? match : only(name -> haveSameStem(name, whole));
    List<String> words = ColumnHeaderNormalizer.wordsOf(heading);
    return match != null
        ? match
        : only(name -> words.stream().anyMatch(word -> haveSameStem(name, word)));
  }

  private @Nullable TicketType only(Predicate<String> matches) {
    List<TicketType> candidates =
        types.stream()
            .filter(type ->
                Stream.of(type.key(), type.name()).map(CellWords::normalise).anyMatch(matches))
            .toList();
    return candidates.size() == 1 ? candidates.getFirst() : null;
  }

  private static boolean haveSameStem(String first, String other) {
    return Math.min(first.length(), other.length()) >= MIN_STEM
        && Math.abs(first.length() - other.length()) <= MAX_ENDING
        && (first.startsWith(other) || other.startsWith(first));
  }
}
