package io.seatkeeper.core.codec.format;

/**
 * Thrown for data written by a newer build: a format, kind or field that this build does not know.
 *
 * <p>Skipping the data would let replicas diverge, so the replica must stop and be upgraded.
 */
public final class UnknownFormatException extends UnreadableException {
  private static final long serialVersionUID = 1L;

  public UnknownFormatException(String message) {
    super(message);
  }
}
