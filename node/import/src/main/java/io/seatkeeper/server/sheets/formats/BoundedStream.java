package io.seatkeeper.server.sheets.formats;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;

/** A stream that throws when its size limit is exceeded. */
public class BoundedStream extends FilterInputStream {
  private long left;

  public static final class TooLongException extends IOException {
    TooLongException() {
      super("the stream exceeds its size limit");
    }
  }

  public BoundedStream(InputStream stream, long maxBytes) {
    super(stream);
    this.left = maxBytes;
  }

  @Override
  public int read() throws IOException {
    return countBytes(super.read(), 1);
  }

  @Override
  public int read(byte[] bytes, int from, int length) throws IOException {
    int count = super.read(bytes, from, length);
    return countBytes(count, count);
  }

  private int countBytes(int result, int count) throws IOException {
    if (result >= 0) {
      left -= count;
      if (left < 0) {
        throw new TooLongException();
      }
    }
    return result;
  }
}
