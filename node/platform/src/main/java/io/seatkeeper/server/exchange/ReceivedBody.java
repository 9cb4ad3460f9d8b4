package io.seatkeeper.server.exchange;

import io.seatkeeper.server.json.JsonBody;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.security.MessageDigest;
import java.util.List;
import java.util.zip.GZIPInputStream;

/** A fully received request body. A potentially large one is kept compressed. */
public final class ReceivedBody {
  static final ReceivedBody NONE = new ReceivedBody(List.of(), false);

  private static final int UNPACKING_BYTES = 64 * 1024;

  private final List<byte[]> pieces;
  private final boolean packed;

  /**
   * Wraps the received chunks.
   *
   * @param pieces none of them empty
   */
  ReceivedBody(List<byte[]> pieces, boolean packed) {
    this.pieces = List.copyOf(pieces);
    this.packed = packed;
  }

  public boolean isEmpty() {
    return pieces.isEmpty();
  }

  /** Opens the uncompressed content from its start. */
  public InputStream open() throws IOException {
    InputStream bytes = new ChunkInputStream(pieces);
    return packed ? new GZIPInputStream(bytes, UNPACKING_BYTES) : bytes;
  }

  /** The uncompressed size that the gzip trailer declares, but at least the stored size. */
  public long bytes() {
    long arrived = packedBytes();
    return packed && arrived > Integer.BYTES ? Math.max(arrived, saidBytes()) : arrived;
  }

  /** The size as stored, which may be compressed. */
  public long packedBytes() {
    return pieces.stream().mapToLong(piece -> piece.length).sum();
  }

  /**
   * Returns the body in gzip, however it was sent.
   *
   * @throws IllegalStateException if its route takes only small bodies, which are not compressed
   */
  public byte[] packed() {
    if (!packed) {
      throw new IllegalStateException("the body was not compressed");
    }
    return BodyBuffer.joined(pieces);
  }

  /**
   * Rejects a body whose uncompressed size is too large. The gzip trailer may be wrong, so an
   * excess that it declares is confirmed by decompressing, which is much faster than parsing.
   */
  public void requireAtMost(int bytes) {
    if (packed && packedBytes() > Integer.BYTES && saidBytes() > bytes && hasMoreThan(bytes)) {
      throw BodyBuffer.tooLarge(bytes).thrown();
    }
  }

  /** Reads the gzip trailer's size: the last four bytes, little-endian. */
  private long saidBytes() {
    long said = 0;
    int piece = pieces.size() - 1;
    int at = pieces.getLast().length;
    for (int count = 0; count < Integer.BYTES; count++) {
      if (at == 0) {
        piece--;
        at = pieces.get(piece).length;
      }
      at--;
      said = said << Byte.SIZE | (pieces.get(piece)[at] & 0xFF);
    }
    return said;
  }

  /** Whether it can be decompressed within this size. */
  public boolean isReadable(int bytes) {
    try {
      return !packed || !exceeds(bytes);
    } catch (IOException _) {
      return false;
    }
  }

  /** Whether the uncompressed size is larger; false if the body is corrupt. */
  private boolean hasMoreThan(int bytes) {
    try {
      return exceeds(bytes);
    } catch (IOException _) {
      return false;
    }
  }

  private boolean exceeds(int bytes) throws IOException {
    try (InputStream whole = open()) {
      byte[] piece = new byte[UNPACKING_BYTES];
      long left = bytes;
      int read = 0;
      while (left >= 0 && read >= 0) {
        left -= read;
        read = whole.read(piece);
      }
      return left < 0;
    }
  }

  <T extends Record> T read(JsonBody<T> type) {
    return type.read(pieces.size() == 1 ? pieces.getFirst() : BodyBuffer.joined(pieces));
  }

  /** Hashes the uncompressed content, so that the encoding does not affect the digest. */
  void addTo(MessageDigest digest) {
    if (!packed) {
      pieces.forEach(digest::update);
      return;
    }
    try (InputStream whole = open()) {
      byte[] piece = new byte[UNPACKING_BYTES];
      for (int read = whole.read(piece); read >= 0; read = whole.read(piece)) {
        digest.update(piece, 0, read);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
