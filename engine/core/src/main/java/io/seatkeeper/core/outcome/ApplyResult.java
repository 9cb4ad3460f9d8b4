package io.seatkeeper.core.outcome;

import java.util.List;

/**
 * The full result of applying one command.
 *
 * @param repeated whether the outcome came from the idempotency cache
 * @param changes in order: first those of expired deadlines, then the command's own, each with
 *     their follow-ups
 * @param followUps those of the changes that waiting lists and returns made in response to others
 */
public record ApplyResult(
    Outcome outcome, boolean repeated, List<Change> changes, List<Change> followUps) {
  public ApplyResult(Outcome outcome, boolean repeated, List<Change> changes) {
    this(outcome, repeated, changes, List.of());
  }
}
