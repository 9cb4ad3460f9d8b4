package io.seatkeeper.simulation.modelcheck;

import io.seatkeeper.core.outcome.ApplyResult;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Rejection;
import java.util.List;

/** Compares the outcomes that the model and the engine return for one request. */
public final class OutcomeComparison {
  private OutcomeComparison() {}

  public static void compare(ApplyResult expected, ApplyResult actual, List<String> faults) {
    if (!areEquivalent(expected.outcome(), actual.outcome())) {
      faults.add(
          "outcome: the model says " + expected.outcome() + ", the engine " + actual.outcome());
    }
    if (expected.repeated() != actual.repeated()) {
      faults.add("repeated: the engine says " + actual.repeated());
    }
    int count = Math.max(expected.changes().size(), actual.changes().size());
    for (int i = 0; i < count; i++) {
      Object expectedChange = i < expected.changes().size() ? expected.changes().get(i) : "nothing";
      Object actualChange = i < actual.changes().size() ? actual.changes().get(i) : "nothing";
      if (!expectedChange.equals(actualChange)) {
        faults.add(
            "change " + i + ": the model says " + expectedChange + ", the engine " + actualChange);
        return;
      }
    }
  }

  /** The detail of a malformed command's rejection is left to the engine. */
  private static boolean areEquivalent(Outcome expected, Outcome actual) {
    if (expected instanceof Rejected(Rejection rejection, String _)
        && rejection == Rejection.MALFORMED_COMMAND) {
      return actual instanceof Rejected outcome
          && outcome.rejection() == Rejection.MALFORMED_COMMAND;
    }
    return expected.equals(actual);
  }
}
