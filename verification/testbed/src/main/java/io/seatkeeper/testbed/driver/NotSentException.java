package io.seatkeeper.testbed.driver;

import java.io.IOException;

/** Thrown when no connection was established, so the server cannot have seen the request. */
public final class NotSentException extends IOException {
  private static final long serialVersionUID = 1L;

  public NotSentException(String message, Throwable cause) {
    super(message, cause);
  }
}
