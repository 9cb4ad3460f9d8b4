package io.seatkeeper.server.sheets.values;

import java.util.List;
import java.util.Set;

/** The words that mark a seat as not for sale. */
public final class TakenSeatWords {
  private static final Set<String> WORDS =
      Set.of(
          ("sold booked reserved blocked hidden unavailable killed verkauft reserviert gesperrt"
                  + " belegt vendu reserve bloque vendido reservado bloqueado venduto riservato"
                  + " bloccato")
              .split(" ", -1));

  private TakenSeatWords() {}

  /** Whether a text is such a word and nothing else. */
  public static boolean is(String text) {
    return WORDS.contains(ColumnHeaderNormalizer.normalise(text));
  }

  /** Whether a text begins with one, as "Sold to Ada" does and "not sold" does not. */
  public static boolean begin(String text) {
    List<String> words = ColumnHeaderNormalizer.wordsOf(text);
    return is(text) || (!words.isEmpty() && WORDS.contains(words.getFirst()));
  }
}
