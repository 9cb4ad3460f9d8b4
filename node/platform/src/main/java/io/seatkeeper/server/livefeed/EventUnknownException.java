package io.seatkeeper.server.livefeed;

/** No event has the given key. Has no stack trace: it becomes a response. */
public final class EventUnknownException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  EventUnknownException(String event) {
    super("There is no event " + event + ".", null, false, false);
  }
}
