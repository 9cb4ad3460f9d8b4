package io.seatkeeper.core.codec.format;

import org.jspecify.annotations.Nullable;

/** Thrown for data that is corrupt, truncated or invalid. */
public sealed class UnreadableException extends RuntimeException permits UnknownFormatException {
  private static final long serialVersionUID = 1L;

  public UnreadableException(String message) {
    super(message);
  }

  public UnreadableException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}
