package io.seatkeeper.server.sheets.formats;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.server.text.UnicodeText;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.tika.detect.CharsetSupersets;
import org.apache.tika.ml.chardetect.MojibusterEncodingDetector;
import org.apache.tika.ml.chardetect.NaiveBayesBigramEncodingDetector;

/** Has Apache Tika score the encodings of a list that is not valid Unicode. */
final class EncodingRanking {
  private static final Charset WESTERN = Charset.forName("windows-1252");

  /**
   * The encodings in which Excel saves CSV in Europe, Japan, China and Korea. Tika's ready-made
   * detector also chooses among many that no spreadsheet writes, and so misreads far more lists.
   */
  private static final List<Charset> SUPPORTED =
      Stream.of(
              "windows-1252",
              "windows-1250",
              "windows-1251",
              "windows-1253",
              "windows-1254",
              "windows-1257",
              "x-MacRoman",
              "IBM850",
              "windows-31j",
              "x-windows-949",
              "GB18030",
              "Big5-HKSCS")
          .map(Charset::forName)
          .toList();

  /**
   * Tika's scores are log-likelihoods that take all encodings to be equally common. Most lists are
   * western, and without this prior a few Italian names score higher as Czech.
   */
  private static final double WESTERN_PRIOR = 20;

  /** The user is asked if a second reading scores within this distance of a usual western one. */
  private static final double WESTERN_MARGIN = 20;

  /** The same for other readings. One Czech name can make an Italian list score as Czech. */
  private static final double MARGIN = 32;

  /** An accent and the letter after it often make a common Chinese character, as in Bąk. */
  private static final double EAST_ASIAN_MARGIN = 40;

  /**
   * Names have rarer characters than prose, and the wrong Chinese encoding can gain a little with
   * each one. In a longer list, its margin is therefore this share of the best score.
   */
  private static final double EAST_ASIAN_MARGIN_SHARE = 0.2;

  /**
   * A western reading is unusual if it has Icelandic letters, which is how Turkish and Croatian
   * ones come out, an õ unlike that of Portuguese, which is how the Hungarian ő does, or a sign
   * between two capitals, as in BERGSTR…M.
   */
  private static final Pattern RARE_IN_THE_WEST =
      Pattern.compile("[ðþýÐÞÝ]|[õÕ](?![eE])|\\p{Lu}[^\\p{L}\\p{ASCII}’´–\\h]\\p{Lu}");

  /**
   * Tika has learned from prose, and takes GÉRARD or O’Brien for Chinese, so these capitals are
   * scored in lower case. Others are left, because misplaced capitals betray a wrong reading.
   */
  private static final Pattern NAME_CAPITALS =
      Pattern.compile("(?U)\\b\\p{Lu}{2,}\\b|\\p{Lu}’\\p{Lu}");

  /**
   * Text that is pasted from web pages has non-breaking spaces, and price lists have currency
   * signs. Tika has seen too few of them to score a list that has nothing else.
   */
  private static final Pattern ONLY_SIGNS = Pattern.compile("[\\p{ASCII}\\h€£´]*");

  /**
   * Signs of a wrong reading, whatever Tika's score: ÿ or ž after a digit, an accented capital
   * after more small letters than an Irish prefix has, or a full-width letter before a plain one.
   * The others are how the western encoding shows the N° of IBM850, and Ângela in MacRoman.
   */
  private static final Pattern GARBLED =
      Pattern.compile("\\d[ÿž]|\\p{Ll}{3}[À-Þ]|[Ａ-Ｚ][a-z]|^[Nn]ø(\\d|$)|^ångel");

  /** Tika takes Estonian in the western encoding for Hungarian or Latvian in another. */
  private static final Pattern ESTONIAN = Pattern.compile("(?iu)[\\p{ASCII}\\hõäöüšž]*");

  private static final Pattern CELL = Pattern.compile("[^;,\t\r\n]{1,200}");
  private static final int SAMPLE_CELLS = 500;

  private static final NaiveBayesBigramEncodingDetector DETECTOR = loadDetector();
  private static final List<Charset> SCORED_CHARSETS =
      Stream.of(DETECTOR.getCharsets()).map(CharsetSupersets::decodeAs).toList();

  /** The sample as it reads in one encoding. */
  private record Reading(Charset charset, List<String> words, double score) {}

  private final byte[] sample;

  /** Best first. Of the encodings in which the sample reads alike, only the best is kept. */
  private final List<Reading> readings;

  EncodingRanking(byte[] bytes) {
    sample = sample(bytes);
    Set<List<String>> seen = new HashSet<>();
    readings =
        SUPPORTED.stream()
            .filter(charset -> UnicodeText.findInvalidByte(bytes, charset).isEmpty())
            .map(this::read)
            .sorted(Comparator.comparingDouble(Reading::score).reversed())
            .filter(reading -> seen.add(reading.words()))
            .toList();
  }

  /** Whether the best encoding is Chinese, Japanese or Korean, and scores higher than UTF-8. */
  boolean favoursEastAsianOverUtf8() {
    return isEastAsian() && readings.getFirst().score() > read(UTF_8).score();
  }

  private boolean isEastAsian() {
    return readings.getFirst().charset().newEncoder().maxBytesPerChar() > 1;
  }

  /**
   * Returns the best encoding or, if it has no clear lead, all that the user can choose from, best
   * first. Each comes with the words that tell it from the others.
   */
  Map<Charset, String> findLikely() {
    boolean isClear =
        readings.size() == 1
            || (readings.getFirst().score() - readings.get(1).score() > margin()
                && readings.getFirst().words().stream().noneMatch(GARBLED.asPredicate())
                && readings.stream().skip(1).noneMatch(this::isUnderrated));
    return withExamples(isClear ? readings.subList(0, 1) : readings);
  }

  private boolean isUnderrated(Reading reading) {
    boolean bestIsWindows = readings.getFirst().charset().name().startsWith("windows-125");
    return reading.charset().equals(WESTERN)
        && (reading.words().stream().allMatch(ONLY_SIGNS.asMatchPredicate())
            || (bestIsWindows && reading.words().stream().allMatch(ESTONIAN.asMatchPredicate())));
  }

  private double margin() {
    Reading best = readings.getFirst();
    if (isEastAsian()) {
      return Math.max(EAST_ASIAN_MARGIN, EAST_ASIAN_MARGIN_SHARE * Math.abs(best.score()));
    }
    boolean isUsualWestern =
        best.charset().equals(WESTERN)
            && best.words().stream().noneMatch(RARE_IN_THE_WEST.asPredicate());
    return isUsualWestern ? WESTERN_MARGIN : MARGIN;
  }

  private Reading read(Charset charset) {
    // Only UTF-8 is read despite invalid bytes, which would outweigh the rest of a short list.
    String text = new String(sample, charset).replace("\uFFFD", "");
    String prose =
        NAME_CAPITALS.matcher(text).replaceAll(word -> word.group().toLowerCase(Locale.ROOT));
    // Tika gives no scores to a text that only repeats a few letters.
    double[] scores = DETECTOR.scoreClasses(prose.getBytes(charset));
    double score =
        scores == null ? Double.NEGATIVE_INFINITY : scores[SCORED_CHARSETS.lastIndexOf(charset)];
    return new Reading(
        charset,
        List.of(text.trim().split("[ \n]+")),
        score + (charset.equals(WESTERN) ? WESTERN_PRIOR : 0));
  }

  /**
   * Returns the distinct cells that are not plain ASCII, one on each line. Tika reads only 16 KiB,
   * which in a whole list can be nothing but seat numbers and email addresses. The spaces let it
   * see where words begin and end.
   */
  private static byte[] sample(byte[] bytes) {
    return CELL.matcher(new String(bytes, ISO_8859_1))
        .results()
        .map(MatchResult::group)
        .filter(cell -> cell.chars().anyMatch(unit -> unit > 0x7F))
        .distinct()
        .limit(SAMPLE_CELLS)
        .collect(Collectors.joining(" \n ", " ", " "))
        .getBytes(ISO_8859_1);
  }

  /** For each pair of readings, the examples contain the first word in which the two differ. */
  private static Map<Charset, String> withExamples(List<Reading> choices) {
    int length = choices.stream().mapToInt(choice -> choice.words().size()).min().orElseThrow();
    Set<Integer> positions = new TreeSet<>();
    for (Reading one : choices) {
      for (Reading other : choices) {
        IntStream.range(0, length)
            .filter(position -> !one.words().get(position).equals(other.words().get(position)))
            .findFirst()
            .ifPresent(positions::add);
      }
    }
    Map<Charset, String> examples = new LinkedHashMap<>();
    for (Reading choice : choices) {
      examples.put(
          choice.charset(),
          positions.stream().map(choice.words()::get).collect(Collectors.joining(", ")));
    }
    return examples;
  }

  private static NaiveBayesBigramEncodingDetector loadDetector() {
    try (InputStream model =
        MojibusterEncodingDetector.class.getResourceAsStream(
            MojibusterEncodingDetector.DEFAULT_MODEL_RESOURCE)) {
      return new NaiveBayesBigramEncodingDetector(model);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
