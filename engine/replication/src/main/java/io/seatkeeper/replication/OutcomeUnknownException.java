package io.seatkeeper.replication;

/** The request may or may not have been executed; retry with the same idempotency key. */
public final class OutcomeUnknownException extends ShardException {
  private static final long serialVersionUID = 1L;

  /** Says what happened and what to do. */
  public OutcomeUnknownException(String message) {
    super(message);
  }
}
