package io.seatkeeper.server.exchange;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;

/**
 * Compresses a body with gzip as it arrives, on the event loop, favouring speed over ratio.
 *
 * <p>Repetitive text compresses quickly. Images take ten times as long and do not shrink, so it
 * checks the result of the last chunk and spends less effort on the following ones.
 */
final class BodyCompressor {
  /** The input between two checks of the compression ratio. */
  private static final int LOOK_BYTES = 256 * 1024;

  /** The input at reduced effort after which full effort is tried again. */
  private static final int EASY_BYTES = 8 << 20;

  private static final double LITTLE = 0.6;
  private static final double NOTHING = 0.95;

  private final ByteArrayOutputStream packed = new ByteArrayOutputStream();
  private final Stream stream;
  private Effort effort = Effort.FULL;
  private long lookedAtRead;
  private long lookedAtWritten;
  private long easySince;
  private long fullBytes;

  private enum Effort {
    /** Searches for repeated strings. */
    FULL(Deflater.BEST_SPEED, Deflater.DEFAULT_STRATEGY),
    /** Huffman coding only, which suits base64 images. */
    SOME(Deflater.BEST_SPEED, Deflater.HUFFMAN_ONLY),
    NONE(Deflater.NO_COMPRESSION, Deflater.DEFAULT_STRATEGY);

    private final int level;
    private final int strategy;

    Effort(int level, int strategy) {
      this.level = level;
      this.strategy = strategy;
    }
  }

  private static final class Stream extends GZIPOutputStream {
    private Stream(ByteArrayOutputStream packed) throws IOException {
      super(packed, 16 * 1024);
    }

    private Deflater deflater() {
      return def;
    }
  }

  BodyCompressor() {
    try {
      stream = new Stream(packed);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    take(Effort.FULL);
  }

  /** Returns the output produced since the last call, which is often empty. */
  byte[] pack(byte[] bytes) {
    try {
      stream.write(bytes);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    fullBytes += effort == Effort.FULL ? bytes.length : 0;
    look();
    return taken();
  }

  /** Returns the remaining output. */
  byte[] finish() {
    try {
      stream.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return taken();
  }

  long fullBytes() {
    return fullBytes;
  }

  private void look() {
    long read = stream.deflater().getBytesRead() - lookedAtRead;
    if (read < LOOK_BYTES) {
      return;
    }
    double left = (double) (stream.deflater().getBytesWritten() - lookedAtWritten) / read;
    lookedAtRead += read;
    lookedAtWritten = stream.deflater().getBytesWritten();
    if (effort == Effort.FULL) {
      easySince = lookedAtRead;
      take(left > LITTLE ? Effort.SOME : Effort.FULL);
    } else if (lookedAtRead - easySince >= EASY_BYTES) {
      take(Effort.FULL);
    } else if (left > NOTHING) {
      take(Effort.NONE);
    }
  }

  private void take(Effort next) {
    effort = next;
    stream.deflater().setLevel(next.level);
    stream.deflater().setStrategy(next.strategy);
  }

  private byte[] taken() {
    byte[] taken = packed.toByteArray();
    packed.reset();
    return taken;
  }
}
