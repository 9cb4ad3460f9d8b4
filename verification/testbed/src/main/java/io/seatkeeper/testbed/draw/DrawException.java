package io.seatkeeper.testbed.draw;

/** Thrown when there is no draw to check. The message gives the reason and the remedy. */
final class DrawException extends Exception {
  private static final long serialVersionUID = 1L;

  DrawException(String message) {
    super(message);
  }

  DrawException(String message, Throwable cause) {
    super(message, cause);
  }
}
