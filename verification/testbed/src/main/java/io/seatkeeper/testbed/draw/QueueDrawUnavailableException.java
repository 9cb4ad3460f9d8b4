package io.seatkeeper.testbed.draw;

/** Thrown when there is no draw to check. The message gives the reason and the remedy. */
final class QueueDrawUnavailableException extends Exception {
  private static final long serialVersionUID = 1L;

  QueueDrawUnavailableException(String message) {
    super(message);
  }

  QueueDrawUnavailableException(String message, Throwable cause) {
    super(message, cause);
  }
}
