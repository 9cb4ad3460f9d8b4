package io.seatkeeper.replication;

/** The request was no longer {@link CancellationCheck} when its turn came; nothing was executed. */
public final class LapsedException extends ShardException {
  private static final long serialVersionUID = 1L;

  /** An answer that most callers do not wait for any more. */
  public LapsedException() {
    super("The request's time was over before its turn came. Nothing was executed.");
  }
}
