package io.seatkeeper.server.requests.bodies;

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
  private static final int SAMPLE_BYTES = 256 * 1024;

  /** The input at reduced effort after which full effort is tried again. */
  private static final int LOW_EFFORT_BYTES = 8 << 20;

  private static final double POOR_RATIO = 0.6;
  private static final double USELESS_RATIO = 0.95;

  private final ByteArrayOutputStream output = new ByteArrayOutputStream();
  private final Stream stream;
  private Effort effort = Effort.FULL;
  private long sampledRead;
  private long sampledWritten;
  private long easySince;
  private long fullEffortBytes;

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
    private Stream(ByteArrayOutputStream output) throws IOException {
      super(output, 16 * 1024);
    }

    private Deflater deflater() {
      return def;
    }
  }

  BodyCompressor() {
    try {
      stream = new Stream(output);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    setEffort(Effort.FULL);
  }

  /** Returns the output produced since the last call, which is often empty. */
  byte[] compress(byte[] bytes) {
    try {
      stream.write(bytes);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    fullEffortBytes += effort == Effort.FULL ? bytes.length : 0;
    adaptEffort();
    return drainOutput();
  }

  /** Returns the remaining output. */
  byte[] finish() {
    try {
      stream.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return drainOutput();
  }

  long fullEffortBytes() {
    return fullEffortBytes;
  }

  private void adaptEffort() {
    long bytesRead = stream.deflater().getBytesRead() - sampledRead;
    if (bytesRead < SAMPLE_BYTES) {
      return;
    }
    double left = (double) (stream.deflater().getBytesWritten() - sampledWritten) / bytesRead;
    sampledRead += bytesRead;
    sampledWritten = stream.deflater().getBytesWritten();
    if (effort == Effort.FULL) {
      easySince = sampledRead;
      setEffort(left > POOR_RATIO ? Effort.SOME : Effort.FULL);
    } else if (sampledRead - easySince >= LOW_EFFORT_BYTES) {
      setEffort(Effort.FULL);
    } else if (left > USELESS_RATIO) {
      setEffort(Effort.NONE);
    }
  }

  private void setEffort(Effort next) {
    effort = next;
    stream.deflater().setLevel(next.level);
    stream.deflater().setStrategy(next.strategy);
  }

  private byte[] drainOutput() {
    byte[] bytes = output.toByteArray();
    output.reset();
    return bytes;
  }
}
