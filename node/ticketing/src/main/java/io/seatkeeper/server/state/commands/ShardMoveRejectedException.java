package io.seatkeeper.server.state.commands;

import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Rejection;

/** Thrown when a shard rejects a step of a move. */
public final class ShardMoveRejectedException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final Rejection rejection;

  public ShardMoveRejectedException(Rejected outcome) {
    super(outcome.rejection().explain(outcome.subject()));
    this.rejection = outcome.rejection();
  }

  /** Whether the step only conflicted with another driver, and may be retried. */
  public boolean isTransient() {
    return rejection == Rejection.GROUP_CHUNK_UNEXPECTED;
  }
}
