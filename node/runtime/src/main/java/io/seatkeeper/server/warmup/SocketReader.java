package io.seatkeeper.server.warmup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;

/** Reads lines and bytes in bounded memory. The end of the stream is an {@link EOFException}. */
final class SocketReader {
  private static final int BUFFER_BYTES = 8192;

  private final InputStream in;
  private final byte[] buffer = new byte[BUFFER_BYTES];
  private int position;
  private int limit;

  SocketReader(InputStream in) {
    this.in = in;
  }

  /** Consumes a line, and returns its beginning. */
  String readLine(int maxBytes) throws IOException {
    byte[] line = new byte[maxBytes];
    int length = 0;
    for (byte next = read(); next != '\n'; next = read()) {
      if (next != '\r' && length < maxBytes) {
        line[length++] = next;
      }
    }
    return new String(line, 0, length, ISO_8859_1);
  }

  /** Consumes a number of bytes, and returns the first few thousand. */
  String readBytes(int count) throws IOException {
    byte[] bytes = new byte[Math.min(count, BUFFER_BYTES)];
    for (int i = 0; i < count; i++) {
      byte next = read();
      if (i < bytes.length) {
        bytes[i] = next;
      }
    }
    return new String(bytes, ISO_8859_1);
  }

  private byte read() throws IOException {
    if (position >= limit) {
      position = 0;
      limit = in.read(buffer);
      if (limit < 0) {
        throw new EOFException();
      }
    }
    return buffer[position++];
  }
}
