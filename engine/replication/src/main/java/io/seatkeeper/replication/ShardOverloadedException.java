package io.seatkeeper.replication;

/** Too many requests are already queued for the log; nothing was executed. */
public final class ShardOverloadedException extends ShardException {
  private static final long serialVersionUID = 1L;

  private final long retryAfterMillis;

  public ShardOverloadedException(String message, long retryAfterMillis) {
    super(message);
    this.retryAfterMillis = retryAfterMillis;
  }

  public long retryAfterMillis() {
    return retryAfterMillis;
  }
}
