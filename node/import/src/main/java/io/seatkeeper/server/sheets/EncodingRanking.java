package io.seatkeeper.server.sheets;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.seatkeeper.server.text.UnicodeText;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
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

  /** The user chooses among the encodings that score within this distance of the best. */
  private static final double DOUBT_MARGIN = 15;

  private static final Pattern CELL = Pattern.compile("[^;,\t\r\n]{1,200}");
  private static final int SAMPLE_CELLS = 500;
  private static final int SHOWN_CELLS = 3;
  private static final int SHOWN_CHARACTERS = 60;

  private static final NaiveBayesBigramEncodingDetector DETECTOR = loadDetector();

  private EncodingRanking() {}

  /**
   * Returns the likely encodings, best first, each with some cells as they read in it. Of those in
   * which the cells read alike, only the first is returned.
   */
  static Map<Charset, String> findLikely(byte[] bytes) {
    byte[] sample = sample(bytes);
    double[] scores = DETECTOR.scoreClasses(sample);
    Charset[] classes = DETECTOR.getCharsets();
    Map<Charset, Double> scored = new LinkedHashMap<>();
    for (int index = 0; index < classes.length; index++) {
      Charset charset = CharsetSupersets.decodeAs(classes[index]);
      if (SUPPORTED.contains(charset) && UnicodeText.findInvalidByte(bytes, charset).isEmpty()) {
        scored.put(charset, scores[index] + (charset.equals(WESTERN) ? WESTERN_PRIOR : 0));
      }
    }
    List<Map.Entry<Charset, Double>> ranking =
        scored.entrySet().stream()
            .sorted(Map.Entry.<Charset, Double>comparingByValue().reversed())
            .toList();
    Map<Charset, String> likely = new LinkedHashMap<>();
    Set<String> readings = new HashSet<>();
    for (Map.Entry<Charset, Double> entry : ranking) {
      String reading = new String(sample, entry.getKey());
      if (entry.getValue() >= ranking.getFirst().getValue() - DOUBT_MARGIN
          && readings.add(reading)) {
        likely.put(entry.getKey(), examples(reading));
      }
    }
    return likely;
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

  private static String examples(String cells) {
    return cells
        .lines()
        .map(String::strip)
        .limit(SHOWN_CELLS)
        .map(cell -> cell.substring(0, Math.min(cell.length(), SHOWN_CHARACTERS)))
        .collect(Collectors.joining(", "));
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
