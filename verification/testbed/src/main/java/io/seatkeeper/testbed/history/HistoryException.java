package io.seatkeeper.testbed.history;

/** Thrown when a history cannot be checked: the file is unreadable, incomplete or not a history. */
public final class HistoryException extends Exception {
  private static final long serialVersionUID = 1L;

  HistoryException(String message) {
    super(message);
  }

  HistoryException(String message, Throwable cause) {
    super(message, cause);
  }
}
