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
    this.left = pieces.stream().mapToLong(each -> each.length).sum();
  }

  @Override
  public int read() {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
  }

  @Override
  public int read(byte[] bytes, int from, int most) {
    Objects.checkFromIndexSize(from, most, bytes.length);
    if (left == 0) {
      return most == 0 ? 0 : -1;
    }
    int read = 0;
    while (read < most && left > 0) {
      byte[] now = pieces.get(piece);
      int some = Math.min(most - read, now.length - at);
      System.arraycopy(now, at, bytes, from + read, some);
      read += some;
      at += some;
      left -= some;
      if (at == now.length) {
        piece++;
        at = 0;
      }
    }
    return read;
  }

  /** Counts all chunks, because the gzip decoder uses this to detect a further member. */
  @Override
  public int available() {
    return (int) Math.min(left, Integer.MAX_VALUE);
  }
}
