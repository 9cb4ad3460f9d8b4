package io.seatkeeper.server.charts.jsonformats;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.server.text.UnicodeText;
import java.io.ByteArrayInputStream;
import java.io.CharConversionException;
import java.io.FilterReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.SequenceInputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.util.Arrays;

/**
 * Decodes a drawing's bytes in the encoding that they indicate. Single-byte encodings cannot be
 * told apart (French in one reads as Czech in another), so they are rejected.
 */
final class DrawingDecoder extends FilterReader {
  private final Charset charset;

  private DrawingDecoder(Reader text, Charset charset) {
    super(text);
    this.charset = charset;
  }

  /** The text of a drawing, without a byte order mark. */
  static Reader of(InputStream drawing) throws IOException {
    byte[] first = drawing.readNBytes(UnicodeText.PREFIX_BYTES);
    Charset charset = UnicodeText.charsetOf(first);
    String mark = UnicodeText.BYTE_ORDER_MARK;
    int markSize = new String(first, charset).startsWith(mark) ? mark.getBytes(charset).length : 0;
    InputStream rest = new ByteArrayInputStream(Arrays.copyOfRange(first, markSize, first.length));
    InputStream in = new SequenceInputStream(rest, drawing);
    return new DrawingDecoder(new InputStreamReader(in, charset.newDecoder()), charset);
  }

  /**
   * Reads on.
   *
   * @throws CharConversionException when its encoding is not known; the message is for people
   */
  @Override
  public int read(char[] characters, int from, int length) throws IOException {
    try {
      return super.read(characters, from, length);
    } catch (CharacterCodingException e) {
      CharConversionException failure =
          new CharConversionException(
              charset.equals(UTF_8)
                  ? "The drawing is not in UTF-8 but most likely in Windows-1252, which Notepad"
                      + " calls ANSI. Save or export it again as UTF-8."
                  : "The drawing is in UTF-16 and is damaged. Save or export it again as UTF-8.");
      failure.initCause(e);
      throw failure;
    }
  }
}
