package io.seatkeeper.replication;

/** The request failed its {@link CancellationCheck} when it was dequeued; nothing was executed. */
public final class LapsedException extends ShardException {
  private static final long serialVersionUID = 1L;

  public LapsedException() {
    super("The request timed out in the queue. Nothing was executed.");
  }
}
