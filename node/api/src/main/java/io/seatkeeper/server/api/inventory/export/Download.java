package io.seatkeeper.server.api.inventory.export;

/** A file that is produced part by part while it is downloaded. */
public interface Download {
  String type();

  /** Returns the Content-Disposition header for a file name without its extension. */
  String disposition(String fileName);

  /** Whether {@link #next} has given the last bytes. */
  boolean isFinished();

  /** Returns the next chunk promptly; it may be empty. */
  byte[] next();
}
