package io.seatkeeper.testbed.history;

import java.util.List;

/**
 * The result of checking histories.
 *
 * @param linearizable whether every object's history was found linearizable; false also when one
 *     could not be decided
 * @param sessionsHold whether every read with a causal token showed what it had to; false also when
 *     that could not be decided
 * @param operations requests in the histories
 * @param objects objects that they are about
 * @param undecided objects whose search was given up
 * @param clashes what is wrong, each with the two facts that exclude each other; and what was not
 *     decided
 */
public record LinearizabilityResult(
    boolean linearizable,
    boolean sessionsHold,
    long operations,
    long objects,
    long undecided,
    List<String> clashes) {
  public LinearizabilityResult {
    clashes = List.copyOf(clashes);
  }

  public boolean ok() {
    return linearizable && sessionsHold;
  }
}
