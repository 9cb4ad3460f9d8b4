package io.seatkeeper.core.codec.format;

import java.util.Arrays;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;

/** Deflate compression that bounds the output size before decompressing. */
public final class Deflate {
  /** No byte inflates to more than this. */
  private static final int MAX_RATIO = 1032;

  private Deflate() {}

  /** The deflated bytes after {@code headerBytes} zeros. */
  public static byte[] deflate(byte[] bytes, int headerBytes) {
    Deflater deflater = new Deflater();
    try {
      deflater.setInput(bytes);
      deflater.finish();
      byte[] output = new byte[headerBytes + 64 + bytes.length / 4];
      int end = headerBytes;
      while (!deflater.finished()) {
        if (end == output.length) {
          output = Arrays.copyOf(output, 2 * end);
        }
        end += deflater.deflate(output, end, output.length - end);
      }
      return Arrays.copyOf(output, end);
    } finally {
      deflater.end();
    }
  }

  /**
   * Inflates the bytes from {@code offset} to exactly {@code length} bytes.
   *
   * @throws UnreadableException when they inflate to more or less, are damaged, or are followed by
   *     others
   */
  public static byte[] inflate(byte[] bytes, int offset, int length) {
    int inputLength = bytes.length - offset;
    if (length > (long) MAX_RATIO * inputLength) {
      throw new UnreadableException(
          inputLength + " deflated bytes cannot be " + length + " bytes, as announced");
    }
    Inflater inflater = new Inflater();
    try {
      inflater.setInput(bytes, offset, inputLength);
      byte[] output = new byte[length];
      int end = 0;
      byte[] overflow = new byte[1];
      while (!inflater.finished()) {
        int count =
            end < length
                ? inflater.inflate(output, end, length - end)
                : inflater.inflate(overflow, 0, 1);
        end += count;
        if (end > length || (count == 0 && inflater.needsInput() && !inflater.finished())) {
          break;
        }
        if (inflater.needsDictionary()) {
          throw new UnreadableException("deflated bytes need a dictionary");
        }
      }
      if (!inflater.finished() || end != length || inflater.getRemaining() != 0) {
        throw new UnreadableException("deflated bytes are not " + length + " bytes, as announced");
      }
      return output;
    } catch (DataFormatException e) {
      throw new UnreadableException("deflated bytes are damaged: " + e.getMessage(), e);
    } finally {
      inflater.end();
    }
  }
}
