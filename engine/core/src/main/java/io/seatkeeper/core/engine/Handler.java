package io.seatkeeper.core.engine;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.outcome.Outcome;
import org.jspecify.annotations.Nullable;

/**
 * Applies one kind of command in two steps, so that nothing changes until all checks have passed.
 */
interface Handler<C extends Command> {
  /**
   * Validates a command without changing the state.
   *
   * @return a rejection, or the outcome of a no-op; null if the command is to be applied
   */
  @Nullable Outcome check(C command);

  /** Applies the command that was checked last. */
  Outcome apply(C command);
}
