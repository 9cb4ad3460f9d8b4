package io.seatkeeper.server.requests.bodies;

import io.seatkeeper.server.json.JsonBody;
import io.seatkeeper.server.network.ChunkInputStream;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.security.MessageDigest;
import java.util.List;
import java.util.zip.GZIPInputStream;

/** A fully received request body. A potentially large one is kept compressed. */
public final class ReceivedBody {
  public static final ReceivedBody NONE = new ReceivedBody(List.of(), false);

  private static final int BUFFER_BYTES = 64 * 1024;

  private final List<byte[]> chunks;
  private final boolean compressed;

  /**
   * Wraps the received chunks.
   *
   * @param chunks none of them empty
   */
  public ReceivedBody(List<byte[]> chunks, boolean compressed) {
    this.chunks = List.copyOf(chunks);
    this.compressed = compressed;
  }

  public boolean isEmpty() {
    return chunks.isEmpty();
  }

  /** The body as stored, for a proxy: in gzip if the route accepts uploads. */
  public Buffer toBuffer() {
    return Buffer.buffer(BodyBuffer.concatenate(chunks));
  }

  /** Opens the uncompressed content from its start. */
  public InputStream open() throws IOException {
    InputStream bytes = new ChunkInputStream(chunks);
    return compressed ? new GZIPInputStream(bytes, BUFFER_BYTES) : bytes;
  }

  /** The uncompressed size that the gzip trailer declares, but at least the stored size. */
  public long uncompressedSize() {
    long size = storedSize();
    return compressed && size > Integer.BYTES ? Math.max(size, declaredSize()) : size;
  }

  /** The size as stored, which may be compressed. */
  public long storedSize() {
    return chunks.stream().mapToLong(piece -> piece.length).sum();
  }

  /**
   * Returns the body in gzip, however it was sent.
   *
   * @throws IllegalStateException if its route takes only small bodies, which are not compressed
   */
  public byte[] toGzip() {
    if (!compressed) {
      throw new IllegalStateException("the body was not compressed");
    }
    return BodyBuffer.concatenate(chunks);
  }

  /**
   * Rejects a body whose uncompressed size is too large. The gzip trailer may be wrong, so an
   * excess that it declares is confirmed by decompressing, which is much faster than parsing.
   */
  public void requireAtMost(int bytes) {
    if (compressed
        && storedSize() > Integer.BYTES
        && declaredSize() > bytes
        && hasMoreThan(bytes)) {
      throw BodyBuffer.tooLarge(bytes).toException();
    }
  }

  /** Reads the gzip trailer's size: the last four bytes, little-endian. */
  private long declaredSize() {
    long size = 0;
    int piece = chunks.size() - 1;
    int at = chunks.getLast().length;
    for (int count = 0; count < Integer.BYTES; count++) {
      if (at == 0) {
        piece--;
        at = chunks.get(piece).length;
      }
      at--;
      size = size << Byte.SIZE | (chunks.get(piece)[at] & 0xFF);
    }
    return size;
  }

  /** Whether it can be decompressed within this size. */
  public boolean isReadable(int bytes) {
    try {
      return !compressed || !exceeds(bytes);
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
    try (InputStream in = open()) {
      byte[] piece = new byte[BUFFER_BYTES];
      long left = bytes;
      int count = 0;
      while (left >= 0 && count >= 0) {
        left -= count;
        count = in.read(piece);
      }
      return left < 0;
    }
  }

  public <T extends Record> T read(JsonBody<T> type) {
    return type.read(chunks.size() == 1 ? chunks.getFirst() : BodyBuffer.concatenate(chunks));
  }

  /** Hashes the uncompressed content, so that the encoding does not affect the digest. */
  public void updateDigest(MessageDigest digest) {
    if (!compressed) {
      chunks.forEach(digest::update);
      return;
    }
    try (InputStream in = open()) {
      byte[] piece = new byte[BUFFER_BYTES];
      for (int count = in.read(piece); count >= 0; count = in.read(piece)) {
        digest.update(piece, 0, count);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
