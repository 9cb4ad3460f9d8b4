package io.seatkeeper.core.state;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.hash.StateHash;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;

/** A large upload of which the first chunks have arrived. */
final class ChunkedUpload {
  private static final VarHandle LONGS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  final long number;
  final int chunks;
  private final List<Bytes> pieces = new ArrayList<>();
  private long touchedLogMillis;
  private long contentHash;
  private long bytes;

  ChunkedUpload(long number, int chunks) {
    this.number = number;
    this.chunks = chunks;
  }

  void add(Bytes piece, long logMillis) {
    pieces.add(piece);
    bytes += piece.length();
    contentHash = hashChunk(contentHash, piece);
    touchedLogMillis = logMillis;
  }

  boolean expectsChunk(long upload, int chunk, int ofChunks) {
    return number == upload && chunks == ofChunks && pieces.size() == chunk;
  }

  boolean hasChunk(long upload, int chunk, int ofChunks, Bytes piece) {
    return number == upload
        && chunks == ofChunks
        && chunk < pieces.size()
        && pieces.get(chunk).equals(piece);
  }

  List<Bytes> pieces() {
    return pieces;
  }

  /** The arrival of the latest chunk. */
  long touchedLogMillis() {
    return touchedLogMillis;
  }

  /** The order-dependent hash of the chunks so far. */
  long contentHash() {
    return contentHash;
  }

  long byteCount() {
    return bytes;
  }

  /** A copy whose size and hash are recomputed. */
  ChunkedUpload recomputedCopy() {
    ChunkedUpload copy = new ChunkedUpload(number, chunks);
    pieces.forEach(piece -> copy.add(piece, touchedLogMillis));
    return copy;
  }

  static byte[] join(List<Bytes> first, Bytes last) {
    List<Bytes> pieces = new ArrayList<>(first);
    pieces.add(last);
    byte[] bytes = new byte[pieces.stream().mapToInt(Bytes::length).sum()];
    int at = 0;
    for (Bytes piece : pieces) {
      System.arraycopy(piece.toArray(), 0, bytes, at, piece.length());
      at += piece.length();
    }
    return bytes;
  }

  static long hashChunk(long hash, Bytes piece) {
    byte[] bytes = piece.toArray();
    long result = StateHash.fold(hash, bytes.length);
    int at = 0;
    for (; at + Long.BYTES <= bytes.length; at += Long.BYTES) {
      result = StateHash.fold(result, (long) LONGS.get(bytes, at));
    }
    for (; at < bytes.length; at++) {
      result = StateHash.fold(result, bytes[at]);
    }
    return result;
  }
}
