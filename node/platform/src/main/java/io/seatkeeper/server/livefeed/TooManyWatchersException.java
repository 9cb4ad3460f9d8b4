package io.seatkeeper.server.livefeed;

/** The node has reached its limit of watchers. Has no stack trace: it becomes a response. */
public final class TooManyWatchersException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  TooManyWatchersException(int watchers) {
    super(
        "The limit of "
            + watchers
            + " watchers has been reached. Try again later, or poll the map.",
        null,
        false,
        false);
  }
}
