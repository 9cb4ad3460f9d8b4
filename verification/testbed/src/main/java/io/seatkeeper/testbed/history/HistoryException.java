package io.seatkeeper.testbed.history;

/** A history that cannot be checked: it cannot be read, is not whole, or is no history. */
public final class HistoryException extends Exception {
  private static final long serialVersionUID = 1L;

  HistoryException(String message) {
    super(message);
  }

  HistoryException(String message, Throwable cause) {
    super(message, cause);
  }
}
