package io.seatkeeper.replication.personaldata;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.HexFormat;
import java.util.Locale;

/**
 * The top-level field {@code mail} of a record's JSON, which says whom the record is about.
 *
 * <p>It is read while the log is applied. So nothing else is decoded, and no content makes it
 * throw.
 */
public final class AddressField {
  private static final byte[] NAME = "mail".getBytes(UTF_8);
  private static final int ESCAPE_DIGITS = 4;

  private AddressField() {}

  /** The form in which email addresses are compared. */
  public static String normalise(String mail) {
    return mail.strip().toLowerCase(Locale.ROOT);
  }

  /** The normalised address; empty if the field is missing or is not a text. */
  static String read(byte[] json) {
    int depth = 0;
    int at = 0;
    while (at < json.length) {
      switch (json[at]) {
        case '{', '[' -> depth++;
        case '}', ']' -> depth--;
        case '"' -> {
          int end = closingQuote(json, at);
          if (depth == 1 && Arrays.equals(json, at + 1, end, NAME, 0, NAME.length)) {
            int next = skipSpaces(json, end + 1);
            if (next < json.length && json[next] == ':') {
              return normalise(textAt(json, skipSpaces(json, next + 1)));
            }
          }
          at = end;
        }
        default -> {}
      }
      at++;
    }
    return "";
  }

  private static int closingQuote(byte[] json, int opening) {
    int at = opening + 1;
    while (at < json.length && json[at] != '"') {
      at += json[at] == '\\' ? 2 : 1;
    }
    return Math.min(at, json.length);
  }

  private static int skipSpaces(byte[] json, int from) {
    int at = from;
    while (at < json.length && Character.isWhitespace(json[at])) {
      at++;
    }
    return at;
  }

  private static String textAt(byte[] json, int at) {
    if (at >= json.length || json[at] != '"') {
      return "";
    }
    String text = new String(json, at + 1, closingQuote(json, at) - at - 1, UTF_8);
    return text.indexOf('\\') < 0 ? text : unescape(text);
  }

  private static String unescape(String text) {
    StringBuilder plain = new StringBuilder(text.length());
    int at = 0;
    while (at < text.length()) {
      char next = text.charAt(at++);
      if (next != '\\' || at == text.length()) {
        plain.append(next);
      } else if (text.charAt(at) == 'u' && hasHexDigits(text, at + 1)) {
        plain.append((char) HexFormat.fromHexDigits(text, at + 1, at + 1 + ESCAPE_DIGITS));
        at += 1 + ESCAPE_DIGITS;
      } else {
        plain.append(unescape(text.charAt(at++)));
      }
    }
    return plain.toString();
  }

  private static char unescape(char letter) {
    return switch (letter) {
      case 'b' -> '\b';
      case 'f' -> '\f';
      case 'n' -> '\n';
      case 'r' -> '\r';
      case 't' -> '\t';
      default -> letter;
    };
  }

  private static boolean hasHexDigits(String text, int from) {
    return from + ESCAPE_DIGITS <= text.length()
        && text.substring(from, from + ESCAPE_DIGITS).chars().allMatch(HexFormat::isHexDigit);
  }
}
