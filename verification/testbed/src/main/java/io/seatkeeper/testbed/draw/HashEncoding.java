package io.seatkeeper.testbed.draw;

import io.seatkeeper.core.command.Bytes;
import java.util.Base64;
import java.util.HexFormat;

/** The API's text encoding of bytes. */
final class HashEncoding {
  private static final int HEX = 64;

  private HashEncoding() {}

  /**
   * The bytes of a text in base64url, or of a hash in hexadecimal, which the queue's document has.
   *
   * @throws IllegalArgumentException when it is neither
   */
  static Bytes decode(String text) {
    return Bytes.copyOf(
        text.length() == HEX ? HexFormat.of().parseHex(text) : Base64.getUrlDecoder().decode(text));
  }

  /**
   * Bytes of a known number.
   *
   * @throws IllegalArgumentException when there are more or fewer
   */
  static Bytes decode(String text, int length) {
    Bytes bytes = decode(text);
    if (bytes.length() != length) {
      throw new IllegalArgumentException(
          "'" + text + "' has " + bytes.length() + " bytes, not " + length);
    }
    return bytes;
  }
}
