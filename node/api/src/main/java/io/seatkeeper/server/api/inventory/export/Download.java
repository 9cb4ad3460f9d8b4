package io.seatkeeper.server.api.inventory.export;

/** A file that is produced part by part while it is downloaded. */
public interface Download {
  /** The file's media type. */
  String type();

  /** The header that tells browsers to save the file, given its name without the ending. */
  String disposition(String fileName);

  /** Whether {@link #next} has given the last bytes. */
  boolean isFinished();

  /** The file's next bytes, made in a moment; none can be ready yet. */
  byte[] next();
}
