package io.seatkeeper.server.pages.files;

import io.seatkeeper.server.network.Gzip;
import io.vertx.core.buffer.Buffer;
import org.jspecify.annotations.Nullable;

/**
 * A gzipped file. Small files are compressed on first request: most of the hundreds are never
 * requested, and a starting node has buyers waiting. Large files are compressed up front, because
 * doing it later would block other requests. Safe for concurrent use.
 */
public final class GzippedFile {
  private static final int SMALL_BYTES = 64 * 1024;

  private final Buffer plain;
  private volatile @Nullable Buffer gzip;

  GzippedFile(Buffer plain) {
    this.plain = plain;
    this.gzip = plain.length() > SMALL_BYTES ? compress(plain) : null;
  }

  private static Buffer compress(Buffer content) {
    return Buffer.buffer(Gzip.compress(content.getBytes()));
  }

  /** Concurrent first calls may each compress the file. */
  public Buffer bytes() {
    Buffer result = gzip;
    if (result == null) {
      result = compress(plain);
      gzip = result;
    }
    return result;
  }
}
