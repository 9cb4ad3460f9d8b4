package io.seatkeeper.server.cells;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.IllegalCharsetNameException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the plausible encodings of a list other than UTF-8: those in which its words use the
 * letters of a single language.
 */
public final class EncodingDetector {
  /** Excel's CSV encoding when it does not save UTF-8. */
  private static final String DEFAULT_CHARSET = "windows-1252";

  private static final int MAX_WORDS = 300;
  private static final int SHOWN_WORDS = 3;
  private static final int MAX_WORD_LENGTH = 60;

  /** Letters besides a to z in German, French, Spanish, Italian and Portuguese. */
  private static final List<String> WESTERN =
      List.of("äöüßé", "àâæçéèêëîïôœùûüÿ", "áéíóúüñ", "àèéìòù", "ãõáéíóúâêôàç");

  /** Those of other languages with Latin letters, such as Swedish, Czech, Polish and Turkish. */
  private static final List<String> OTHER =
      List.of(
          "åäöæøé",
          "ëïéèöüó",
          "áčďéěíňóřšťúůýžäĺľŕô",
          "ąćęłńóśźż",
          "áéíóöőúüű",
          "čćđšž",
          "ăâîșşțţ",
          "çğıöşüâî",
          "āčēģīķļņšūž",
          "ąčęėįšųūž",
          "õäöüšž");

  private final List<String> words;

  /** The distinct words with letters that ASCII has not, as they would read in one code page. */
  private EncodingDetector(List<String> words) {
    this.words = words;
  }

  private static List<Charset> supportedCharsets() {
    return Stream.of(
            DEFAULT_CHARSET,
            "windows-1250",
            "windows-1251",
            "windows-1253",
            "windows-1254",
            "windows-1257",
            "x-MacRoman",
            "IBM850")
        .filter(Charset::isSupported)
        .map(Charset::forName)
        .toList();
  }

  public static boolean isSupported(String name) {
    try {
      return Charset.isSupported(name);
    } catch (IllegalCharsetNameException _) {
      return false;
    }
  }

  /**
   * A known encoding. Windows has added characters to some, and still calls them by their names.
   */
  public static Charset charsetForName(String name) {
    Charset named = Charset.forName(name);
    return switch (named.name()) {
      case "Shift_JIS" -> Charset.forName("windows-31j");
      case "EUC-KR", "x-IBM949" -> Charset.forName("x-windows-949");
      case "GB2312" -> Charset.forName("GBK");
      default -> named;
    };
  }

  /**
   * Returns the code pages in which all words are plausible, each with sample words; of those that
   * decode alike, only the first. The default is the only result if it yields western words, or if
   * none is plausible.
   */
  public static Map<Charset, String> findCandidates(byte[] bytes) {
    List<byte[]> telling = nonAsciiWords(bytes);
    Map<Charset, String> likely = CjkEncoding.findCandidates(bytes, 2);
    Set<String> read = new LinkedHashSet<>();
    for (Charset each : supportedCharsets()) {
      EncodingDetector detector = of(telling, each);
      if (each.name().equals(DEFAULT_CHARSET) && detector.fitsAlphabet(WESTERN)) {
        return Map.of(each, detector.sampleWords());
      }
      if (detector.isPlausible() && read.add(String.join("\n", detector.words))) {
        likely.put(each, detector.sampleWords());
      }
    }
    if (likely.isEmpty()) {
      likely.putAll(CjkEncoding.findCandidates(bytes, 1));
    }
    Charset usual = Charset.forName(DEFAULT_CHARSET);
    return likely.isEmpty() ? Map.of(usual, "") : likely;
  }

  /** The line of the first letter that is not in UTF-8, where nearly all are; -1 for none. */
  public static int findMixedEncodingLine(byte[] bytes) {
    String text = new String(bytes, UTF_8);
    long strange = text.chars().filter(letter -> letter > 0x7F).count();
    long stray = text.chars().filter(letter -> letter == '\uFFFD').count();
    return 2 * stray < strange && CjkEncoding.findCandidates(bytes, 2).isEmpty()
        ? 1
            + (int)
                text.chars().limit(text.indexOf('\uFFFD')).filter(letter -> letter == '\n').count()
        : -1;
  }

  private static EncodingDetector of(List<byte[]> words, Charset charset) {
    List<String> read = new ArrayList<>();
    for (byte[] word : words) {
      try {
        read.add(charset.newDecoder().decode(ByteBuffer.wrap(word)).toString());
      } catch (CharacterCodingException _) {
        read.add("\uFFFD");
      }
    }
    return new EncodingDetector(read);
  }

  /** Returns the first distinct words that contain a non-ASCII byte. */
  private static List<byte[]> nonAsciiWords(byte[] bytes) {
    Map<ByteBuffer, byte[]> words = new LinkedHashMap<>();
    int start = 0;
    boolean tells = false;
    for (int at = 0; at <= bytes.length && words.size() < MAX_WORDS; at++) {
      if (at == bytes.length || !isInWord(bytes[at])) {
        if (tells && at - start <= MAX_WORD_LENGTH) {
          byte[] word = Arrays.copyOfRange(bytes, start, at);
          words.putIfAbsent(ByteBuffer.wrap(word), word);
        }
        start = at + 1;
        tells = false;
      } else {
        tells |= bytes[at] < 0;
      }
    }
    return List.copyOf(words.values());
  }

  private static boolean isInWord(byte one) {
    return one < 0 || Character.isLetterOrDigit(one);
  }

  private boolean isPlausible() {
    return fitsAlphabet(WESTERN)
        || fitsAlphabet(OTHER)
        || fitsAlphabet(Character.UnicodeScript.CYRILLIC)
        || fitsAlphabet(Character.UnicodeScript.GREEK);
  }

  private boolean fitsAlphabet(Character.UnicodeScript script) {
    return words.stream().allMatch(EncodingDetector::isWord)
        && nonAsciiLetters().allMatch(letter -> isInScript(letter, script));
  }

  /** Whether one of some languages has all the letters. */
  private boolean fitsAlphabet(List<String> languages) {
    return words.stream().allMatch(EncodingDetector::isWord)
        && languages.stream()
            .anyMatch(known -> nonAsciiLetters().allMatch(letter -> known.indexOf(letter) >= 0));
  }

  private IntStream nonAsciiLetters() {
    return String.join("", words)
        .toLowerCase(Locale.ROOT)
        .chars()
        .filter(letter -> letter > 0x7F && Character.isLetter(letter) && !isOrdinal(letter));
  }

  private static boolean isInScript(int letter, Character.UnicodeScript script) {
    return Character.UnicodeScript.of(letter) == script;
  }

  /** As in 1º and 2ª. */
  private static boolean isOrdinal(int letter) {
    return letter == 'º' || letter == 'ª';
  }

  /** Letters of one script, small ones behind small ones; signs only where no letter is. */
  private static boolean isWord(String word) {
    Character.UnicodeScript script = null;
    boolean hasSigns = false;
    for (int at = 0; at < word.length(); at++) {
      char letter = word.charAt(at);
      if (letter == '\uFFFD' || Character.isISOControl(letter)) {
        return false;
      }
      if (isOrdinal(letter) || !Character.isLetter(letter)) {
        hasSigns |= letter > 0x7F;
        continue;
      }
      boolean isOdd =
          (script != null && !isInScript(letter, script))
              || (at > 0
                  && Character.isUpperCase(letter)
                  && Character.isLowerCase(word.charAt(at - 1)))
              || (at > 0 && letter > 0x7F && Character.isDigit(word.charAt(at - 1)));
      if (isOdd) {
        return false;
      }
      script = Character.UnicodeScript.of(letter);
    }
    return !hasSigns || script == null || isQuoted(word);
  }

  /** Signs at a word's ends, such as quotation marks and currencies. */
  private static boolean isQuoted(String word) {
    String inner = word.replaceAll("^[^\\p{L}]+|[^\\p{L}]+$", "").replace("’", "");
    return inner.chars().allMatch(Character::isLetter);
  }

  /** Prefers the longest words, which reveal the most. */
  private String sampleWords() {
    return words.stream()
        .filter(word -> word.chars().anyMatch(Character::isLetter))
        .sorted(Comparator.comparingInt(String::length).reversed())
        .limit(SHOWN_WORDS)
        .collect(Collectors.joining(", "));
  }

  /** The kind of Unicode of a text that begins with an ASCII character, or a byte order mark. */
  public static Charset detectUnicodeCharset(byte[] first) {
    if (first.length < 2) {
      return UTF_8;
    }
    int one = first[0] & 0xFF;
    int two = first[1] & 0xFF;
    if (one == 0 || (one == 0xFE && two == 0xFF)) {
      return UTF_16BE;
    }
    return two == 0 || (one == 0xFF && two == 0xFE) ? UTF_16LE : UTF_8;
  }
}
