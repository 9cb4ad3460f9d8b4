package io.seatkeeper.server.mail.smtp;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Encodes the text of mail headers as RFC 5322 and RFC 2047 require. */
final class MailHeaderEncoder {
  /** An encoded word has 75 characters at most. */
  private static final int MAX_BYTES = 45;

  /** The mail client takes no header of several lines, and a line has 998 characters at most. */
  private static final int MAX_WORDS = 12;

  private static final Pattern BREAKS = Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp} ]+");
  private static final Pattern PLAIN = Pattern.compile("[ -~]*");

  /** Words that may stand before an address without quotes. */
  private static final Pattern ATOMS = Pattern.compile("[A-Za-z0-9!#$%&'*+/=?^_`{|}~ -]*");

  private MailHeaderEncoder() {}

  static String encodeSubject(String text) {
    String line = toSingleLine(text);
    return isPlain(line) ? line : encodeWords(line);
  }

  /** Formats an address with its display name, which may be empty. */
  static String encodeSender(String name, String address) {
    String line = toSingleLine(name);
    if (line.isEmpty()) {
      return address;
    }
    return (isPlain(line) ? quoteIfNeeded(line) : encodeWords(line)) + " <" + address + ">";
  }

  private static String toSingleLine(String text) {
    return BREAKS.matcher(text).replaceAll(" ").strip();
  }

  /** Readers would decode what only looks like an encoded word. */
  private static boolean isPlain(String line) {
    return PLAIN.matcher(line).matches() && !line.contains("=?");
  }

  private static String quoteIfNeeded(String name) {
    return ATOMS.matcher(name).matches()
        ? name
        : "\"" + name.replace("\\", "\\\\").replace("\"", "\\\"") + "\"";
  }

  /** Splits a text into encoded words, between code points. Readers join them without spaces. */
  private static String encodeWords(String line) {
    List<String> words = new ArrayList<>();
    StringBuilder part = new StringBuilder();
    int bytes = 0;
    for (int letter : line.codePoints().toArray()) {
      int letterBytes = Character.toString(letter).getBytes(UTF_8).length;
      if (bytes + letterBytes > MAX_BYTES) {
        words.add(encodedWord(part));
        part.setLength(0);
        bytes = 0;
      }
      part.appendCodePoint(letter);
      bytes += letterBytes;
    }
    words.add(encodedWord(part));
    return words.stream().limit(MAX_WORDS).collect(Collectors.joining(" "));
  }

  private static String encodedWord(CharSequence text) {
    byte[] bytes = text.toString().getBytes(UTF_8);
    return "=?UTF-8?B?" + Base64.getEncoder().encodeToString(bytes) + "?=";
  }
}
