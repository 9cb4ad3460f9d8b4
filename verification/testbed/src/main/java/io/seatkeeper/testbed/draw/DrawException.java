package io.seatkeeper.testbed.draw;

/** There is no draw to check; the message says why and what to do. */
final class DrawException extends Exception {
  private static final long serialVersionUID = 1L;

  DrawException(String message) {
    super(message);
  }

  DrawException(String message, Throwable cause) {
    super(message, cause);
  }
}
