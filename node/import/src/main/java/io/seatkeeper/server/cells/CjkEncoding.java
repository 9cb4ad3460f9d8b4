package io.seatkeeper.server.cells;

import java.nio.charset.Charset;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The double-byte encodings in which spreadsheets save CSV in Japan, Korea and China. Almost any
 * bytes decode in them, so an encoding is plausible only if the result is mostly common characters,
 * which each encoding keeps in its own range.
 */
enum CjkEncoding {
  JAPANESE("windows-31j", 0x81, 0x98, 0x40),
  // Korean can be read as Chinese, but Chinese seldom as Korean.
  KOREAN("x-windows-949", 0xA1, 0xC8, 0xA1),
  SIMPLIFIED_CHINESE("GBK", 0xA1, 0xD7, 0xA1),
  TRADITIONAL_CHINESE("Big5", 0xA1, 0xC6, 0x40);

  private static final int SAMPLE_BYTES = 64 << 10;
  private static final int SHOWN_WORDS = 3;
  private static final Pattern WORD = Pattern.compile("\\w*[^\\p{ASCII}][\\w[^\\p{ASCII}]]{0,19}");

  private final String charset;
  private final int minLeadByte;
  private final int maxLeadByte;
  private final int minTrailByte;

  CjkEncoding(String charset, int minLeadByte, int maxLeadByte, int minTrailByte) {
    this.charset = charset;
    this.minLeadByte = minLeadByte;
    this.maxLeadByte = maxLeadByte;
    this.minTrailByte = minTrailByte;
  }

  /**
   * Those in which a list makes sense, each with some of its words.
   *
   * @param minRunLength how many such characters a word must have: one alone may be a letter with
   *     an accent and the letter behind it
   */
  static Map<Charset, String> findCandidates(byte[] bytes, int minRunLength) {
    Map<Charset, String> likely = new LinkedHashMap<>();
    for (CjkEncoding encoding : values()) {
      if (Charset.isSupported(encoding.charset) && encoding.isPlausible(bytes, minRunLength)) {
        Charset charset = Charset.forName(encoding.charset);
        String text = new String(bytes, 0, Math.min(bytes.length, SAMPLE_BYTES), charset);
        // The last character may have been cut.
        if (text.lastIndexOf('\uFFFD', text.length() - 2) < 0) {
          likely.put(charset, sampleWords(text));
        }
      }
    }
    return likely;
  }

  private boolean isPlausible(byte[] bytes, int minRunLength) {
    int common = 0;
    int rare = 0;
    int inLine = 0;
    int longest = 0;
    int at = 0;
    while (at < Math.min(bytes.length - 1, SAMPLE_BYTES)) {
      int first = bytes[at++] & 0xFF;
      if (first < 0x80) {
        inLine = 0;
      } else if (first >= minLeadByte
          && first <= maxLeadByte
          && (bytes[at] & 0xFF) >= minTrailByte) {
        common++;
        longest = Math.max(longest, ++inLine);
        at++;
      } else {
        rare++;
        at++;
      }
    }
    return longest >= minRunLength && 10 * rare < common;
  }

  private static String sampleWords(String text) {
    return text.lines()
        .flatMap(line -> WORD.matcher(line.substring(0, Math.min(line.length(), 200))).results())
        .map(MatchResult::group)
        .distinct()
        .limit(SHOWN_WORDS)
        .collect(Collectors.joining(", "));
  }
}
