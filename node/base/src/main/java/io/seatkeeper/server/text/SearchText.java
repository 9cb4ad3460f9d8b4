package io.seatkeeper.server.text;

import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Text normalised for search: ignores case and accents, and matches umlauts however they were
 * typed, {@code Müller} as {@code mueller} or {@code muller}.
 *
 * @param plain without accents
 * @param shortened the same with {@code ae}, {@code oe} and {@code ue} as one letter
 */
public record SearchText(String plain, String shortened) {
  private static final Pattern MARKS = Pattern.compile("\\p{M}+");
  private static final Pattern UMLAUT = Pattern.compile("([aou])e");

  public static SearchText of(String text) {
    String plainText =
        MARKS
            .matcher(Normalizer.normalize(text, Normalizer.Form.NFKD))
            .replaceAll("")
            .toLowerCase(Locale.ROOT)
            .replace("ß", "ss")
            .replace("æ", "ae")
            .replace("œ", "oe")
            .replace("ø", "o")
            .replace("ł", "l")
            .replace("đ", "d")
            .replace("ı", "i");
    return new SearchText(plainText, UMLAUT.matcher(plainText).replaceAll("$1"));
  }

  /** The words of a text, each to be looked for by itself. */
  public static List<SearchText> words(String text) {
    return Pattern.compile("\\s+")
        .splitAsStream(text.strip())
        .filter(word -> !word.isEmpty())
        .map(SearchText::of)
        .toList();
  }

  public boolean contains(SearchText word) {
    return plain.contains(word.plain) || shortened.contains(word.shortened);
  }
}
