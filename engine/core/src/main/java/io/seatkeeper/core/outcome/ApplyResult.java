package io.seatkeeper.core.outcome;

import java.util.List;

/**
 * The full result of applying one command.
 *
 * @param outcome the answer to whoever sent the command
 * @param repeated whether the request log answered instead of the engine
 * @param changes what became true, in order: first the deadlines that had passed, then the
 *     command's own, each with their follow-ups
 * @param followUps those of the changes that waiting lists and returns made in response to others
 */
public record ApplyResult(
    Outcome outcome, boolean repeated, List<Change> changes, List<Change> followUps) {
  /** A result without follow-ups. */
  public ApplyResult(Outcome outcome, boolean repeated, List<Change> changes) {
    this(outcome, repeated, changes, List.of());
  }
}
