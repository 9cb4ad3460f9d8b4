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
   * A body.
   *
   * @param pieces none of them empty
   */
  ReceivedBody(List<byte[]> pieces, boolean packed) {
    this.pieces = List.copyOf(pieces);
    this.packed = packed;
  }

  /** Whether there is nothing in it. */
  public boolean isEmpty() {
    return pieces.isEmpty();
  }

  /** What was meant, from its beginning. */
  public InputStream open() throws IOException {
    InputStream bytes = new ChunkInputStream(pieces);
    return packed ? new GZIPInputStream(bytes, UNPACKING_BYTES) : bytes;
  }

  /** How many bytes it has unpacked, as gzip says; at least those that have arrived. */
  public long bytes() {
    long arrived = packedBytes();
    return packed && arrived > Integer.BYTES ? Math.max(arrived, saidBytes()) : arrived;
  }

  /** How many bytes have arrived, as gzip where it is packed. */
  public long packedBytes() {
    return pieces.stream().mapToLong(piece -> piece.length).sum();
  }

  /**
   * What has arrived as gzip, whether it came so or not.
   *
   * @throws IllegalStateException when its route takes only short bodies, which are not packed
   */
  public byte[] packed() {
    if (!packed) {
      throw new IllegalStateException("the body was not compressed");
    }
    return BodyBuffer.joined(pieces);
  }

  /**
   * Refuses a body that is too long, unpacked. What gzip says of its length may be a lie: so a body
   * is unpacked to count it, which is much quicker than to read it, and only if that says too much.
   *
   * @throws io.seatkeeper.server.problem.ProblemException when it has more
   */
  public void requireAtMost(int bytes) {
    if (packed && packedBytes() > Integer.BYTES && saidBytes() > bytes && hasMoreThan(bytes)) {
      throw BodyBuffer.tooLarge(bytes).thrown();
    }
  }

  /** The last four bytes, the lowest first. */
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

  /** Whether it can be unpacked, to at most so many bytes. */
  public boolean isReadable(int bytes) {
    try {
      return !packed || !exceeds(bytes);
    } catch (IOException _) {
      return false;
    }
  }

  /** Whether it has more bytes, unpacked; false for what cannot be unpacked. */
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

  /** Adds what was meant to a digest: the same whether it came packed or not. */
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
