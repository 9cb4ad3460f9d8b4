package io.seatkeeper.server.files.tables;

/** A file that is produced part by part while it is downloaded. */
public interface Download {
  String contentType();

  /** Returns the Content-Disposition header for a file name without its extension. */
  String contentDisposition(String fileName);

  /** Whether {@link #nextChunk} has given the last bytes. */
  boolean isFinished();

  /** Returns the next chunk promptly; it may be empty. */
  byte[] nextChunk();

  /** Called once when the download ends, even on failure. Must not block. */
  default void release() {}
}
