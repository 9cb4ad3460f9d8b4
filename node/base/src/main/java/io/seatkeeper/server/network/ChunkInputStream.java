package io.seatkeeper.server.network;

import java.io.InputStream;
import java.util.List;
import java.util.Objects;

/** Reads a list of byte arrays as one stream. */
public final class ChunkInputStream extends InputStream {
  private final List<byte[]> pieces;
  private int piece;
  private int at;
  private long left;

  public ChunkInputStream(List<byte[]> pieces) {
    this.pieces = pieces;
    this.left = pieces.stream().mapToLong(piece -> piece.length).sum();
  }

  @Override
  public int read() {
    byte[] buffer = new byte[1];
    return read(buffer, 0, 1) < 0 ? -1 : buffer[0] & 0xFF;
  }

  @Override
  public int read(byte[] bytes, int from, int length) {
    Objects.checkFromIndexSize(from, length, bytes.length);
    if (left == 0) {
      return length == 0 ? 0 : -1;
    }
    int total = 0;
    while (total < length && left > 0) {
      byte[] now = pieces.get(piece);
      int count = Math.min(length - total, now.length - at);
      System.arraycopy(now, at, bytes, from + total, count);
      total += count;
      at += count;
      left -= count;
      if (at == now.length) {
        piece++;
        at = 0;
      }
    }
    return total;
  }

  /** Counts all chunks, because the gzip decoder uses this to detect a further member. */
  @Override
  public int available() {
    return (int) Math.min(left, Integer.MAX_VALUE);
  }
}
