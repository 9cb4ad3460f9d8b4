package io.seatkeeper.replication;

/** The request may or may not have been executed; retry with the same idempotency key. */
public final class OutcomeUnknownException extends ShardException {
  private static final long serialVersionUID = 1L;

  public OutcomeUnknownException(String message) {
    super(message);
  }
}
