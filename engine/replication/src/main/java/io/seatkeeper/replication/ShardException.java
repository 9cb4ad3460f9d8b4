package io.seatkeeper.replication;

/**
 * Signals that a request got no reply from its shard. Has no stack trace, as it is an expected
 * result.
 */
public abstract sealed class ShardException extends RuntimeException
    permits ShardOverloadedException,
        ShardUnavailableException,
        LapsedException,
        CommandTooLargeException,
        OutcomeUnknownException {
  private static final long serialVersionUID = 1L;

  ShardException(String message) {
    super(message, null, false, false);
  }
}
