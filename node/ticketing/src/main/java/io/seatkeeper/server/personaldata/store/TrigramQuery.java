package io.seatkeeper.server.personaldata.store;

import io.seatkeeper.server.state.readmodel.Sql;
import io.seatkeeper.server.text.SearchText;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds a full-text query that selects a superset of the rows with some words. SQLite walks
 * through all rows of each trigram in a query, so only the rarest ones are used.
 */
final class TrigramQuery {
  private static final int LENGTH = 3;
  private static final int PER_WORD = 2;

  /** A trigram this much more common than the rarest one costs more than it excludes. */
  private static final int MAX_SPREAD = 8;

  /** The id of a trigram's 64th row: the higher, the rarer it is. No row if it has fewer. */
  private static final String RARITY =
      "SELECT rowid FROM trigrams WHERE trigrams MATCH ? LIMIT 1 OFFSET 63";

  private TrigramQuery() {}

  private record Trigram(String quoted, long rarity) {}

  /**
   * A word, which matches in either of its spellings.
   *
   * @param spellings the trigrams of each, the rarest first
   */
  private record Word(List<List<Trigram>> spellings) {
    long rarity() {
      return spellings.stream()
          .mapToLong(trigrams -> trigrams.isEmpty() ? 0 : trigrams.getFirst().rarity)
          .min()
          .orElse(0);
    }

    String query(long minRarity) {
      return spellings.stream()
          .map(trigrams ->
              trigrams.stream()
                  .filter(trigram -> trigram.rarity >= minRarity)
                  .limit(PER_WORD)
                  .map(Trigram::quoted)
                  .collect(Collectors.joining(" AND ", "(", ")")))
          .collect(Collectors.joining(" OR ", "(", ")"));
    }
  }

  /** The query; empty if no word is long enough. */
  static String build(Sql sql, List<SearchText> texts) throws SQLException {
    List<Word> words = new ArrayList<>();
    for (SearchText text : texts) {
      List<List<Trigram>> spellings = new ArrayList<>();
      for (String spelling : Stream.of(text.plain(), text.shortened()).distinct().toList()) {
        spellings.add(trigrams(sql, spelling));
      }
      words.add(new Word(spellings));
    }
    long minRarity =
        Math.max(1, words.stream().mapToLong(Word::rarity).max().orElse(0) / MAX_SPREAD);
    return words.stream()
        .filter(word -> word.rarity() >= minRarity)
        .map(word -> word.query(minRarity))
        .collect(Collectors.joining(" AND "));
  }

  private static List<Trigram> trigrams(Sql sql, String spelling) throws SQLException {
    int[] letters = spelling.codePoints().toArray();
    List<Trigram> trigrams = new ArrayList<>();
    for (int i = 0; i + LENGTH <= letters.length; i++) {
      String trigram = new String(letters, i, LENGTH);
      if (trigram.codePoints().allMatch(TrigramQuery::isIndexable)) {
        String phrase = '"' + trigram.replace("\"", "\"\"") + '"';
        long rarity = sql.queryLong(RARITY, phrase);
        trigrams.add(new Trigram(phrase, rarity == 0 ? Long.MAX_VALUE : rarity));
      }
    }
    trigrams.sort(Comparator.comparingLong(Trigram::rarity).reversed());
    return trigrams;
  }

  /** SQLite ends a string at NUL, and replaces invalid code points. */
  private static boolean isIndexable(int letter) {
    return !Character.isISOControl(letter)
        && Character.isDefined(letter)
        && Character.getType(letter) != Character.SURROGATE;
  }
}
