package io.seatkeeper.server.text;

import com.fasterxml.jackson.core.ErrorReportConfiguration;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamWriteConstraints;
import com.fasterxml.jackson.core.io.ContentReference;
import com.fasterxml.jackson.core.io.IOContext;
import com.fasterxml.jackson.core.json.ByteSourceJsonBootstrapper;
import com.fasterxml.jackson.core.util.BufferRecycler;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.util.OptionalInt;

/** Decodes text as Notepad, PowerShell and Excel save Unicode: in UTF-8 or UTF-16. */
public final class UnicodeText {
  /** The number of leading bytes that {@link #charsetOf} looks at. */
  public static final int PREFIX_BYTES = 4;

  public static final String BYTE_ORDER_MARK = "\uFEFF";

  private static final int CHUNK_CHARACTERS = 1_024;

  private UnicodeText() {}

  /**
   * Returns the form of Unicode that Jackson finds in the first bytes, which by default is UTF-8.
   *
   * @throws IOException if they indicate a byte order that Java cannot decode
   */
  public static Charset charsetOf(byte[] bytes) throws IOException {
    try (IOContext context =
        new IOContext(
            StreamReadConstraints.defaults(),
            StreamWriteConstraints.defaults(),
            ErrorReportConfiguration.defaults(),
            new BufferRecycler(),
            ContentReference.unknown(),
            false)) {
      return Charset.forName(
          new ByteSourceJsonBootstrapper(context, bytes, 0, bytes.length)
              .detectEncoding()
              .getJavaName());
    }
  }

  /** Whether a text has half of a character, which no encoding can represent. */
  public static boolean hasLoneSurrogate(String text) {
    return text.codePoints().anyMatch(point -> Character.getType(point) == Character.SURROGATE);
  }

  /** Returns the text without its byte order mark. Invalid bytes become U+FFFD. */
  public static String decode(byte[] bytes, Charset charset) {
    String text = new String(bytes, charset);
    return text.startsWith(BYTE_ORDER_MARK) ? text.substring(1) : text;
  }

  /**
   * Returns the offset of the first byte that is invalid in an encoding. It decodes in chunks,
   * because the text of a long file would take twice the file's size in memory.
   */
  public static OptionalInt findInvalidByte(byte[] bytes, Charset charset) {
    CharsetDecoder decoder = charset.newDecoder();
    ByteBuffer input = ByteBuffer.wrap(bytes);
    CharBuffer chunk = CharBuffer.allocate(Math.min(bytes.length, CHUNK_CHARACTERS));
    CoderResult result;
    do {
      result = decoder.decode(input, chunk.clear(), true);
    } while (result.isOverflow());
    return result.isError() ? OptionalInt.of(input.position()) : OptionalInt.empty();
  }
}
