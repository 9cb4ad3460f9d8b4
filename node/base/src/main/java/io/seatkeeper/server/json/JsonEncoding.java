package io.seatkeeper.server.json;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Accepts JSON as PowerShell and Notepad write it: with a byte order mark, in UTF-8 or UTF-16. */
public final class JsonEncoding {
  private JsonEncoding() {}

  /**
   * The text as UTF-8 without a byte order mark; the same array if it has none.
   *
   * @throws InvalidJsonException when it is malformed UTF-16
   */
  public static byte[] toUtf8(byte[] json) {
    if (startsWith(json, 0xEF, 0xBB, 0xBF)) {
      return Arrays.copyOfRange(json, 3, json.length);
    }
    if (!startsWith(json, 0xFF, 0xFE) && !startsWith(json, 0xFE, 0xFF)) {
      return json;
    }
    try {
      return StandardCharsets.UTF_16
          .newDecoder()
          .decode(ByteBuffer.wrap(json))
          .toString()
          .getBytes(StandardCharsets.UTF_8);
    } catch (CharacterCodingException _) {
      throw new InvalidJsonException(
          InvalidJsonException.Kind.JSON_MALFORMED,
          "",
          "The body has a UTF-16 byte order mark, but is not valid UTF-16. Send it as UTF-8.");
    }
  }

  private static boolean startsWith(byte[] bytes, int... mark) {
    for (int at = 0; at < mark.length; at++) {
      if (at == bytes.length || bytes[at] != (byte) mark[at]) {
        return false;
      }
    }
    return true;
  }
}
