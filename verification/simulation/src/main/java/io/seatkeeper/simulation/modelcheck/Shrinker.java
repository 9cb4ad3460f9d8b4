package io.seatkeeper.simulation.modelcheck;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Minimises a failing list of steps by removing runs of steps, longest first, as long as the rest
 * still fails. The number of attempts is limited.
 *
 * @param <S> a step
 * @param <F> a failure
 */
public final class Shrinker<S, F> {
  private final Function<F, List<S>> steps;
  private final Function<List<S>, @Nullable F> attempt;
  private int attemptsLeft;

  /**
   * Creates a shrinker.
   *
   * @param steps the steps that lead to a failure
   * @param attempt runs steps from the beginning, and returns null if they do not fail
   * @param attempts the maximum number of runs
   */
  public Shrinker(
      Function<F, List<S>> steps, Function<List<S>, @Nullable F> attempt, int attempts) {
    this.steps = steps;
    this.attempt = attempt;
    this.attemptsLeft = attempts;
  }

  /** The smallest failure found; the given one when nothing can be left out. */
  public F shrink(F failure) {
    F smallestFailure = failure;
    for (int length = steps.apply(failure).size() / 2; length >= 1; length /= 2) {
      smallestFailure = removeStepRuns(smallestFailure, length);
    }
    int before;
    do {
      before = steps.apply(smallestFailure).size();
      smallestFailure = removeStepRuns(smallestFailure, 1);
    } while (steps.apply(smallestFailure).size() < before);
    return smallestFailure;
  }

  /** Leaves out as many runs of {@code length} steps as it can, from the end to the beginning. */
  private F removeStepRuns(F failure, int length) {
    F smallestFailure = failure;
    int start = steps.apply(smallestFailure).size() - 1 - length;
    while (start >= 0 && attemptsLeft > 0) {
      attemptsLeft--;
      List<S> shorter = new ArrayList<>(steps.apply(smallestFailure));
      shorter.subList(start, start + length).clear();
      F result = attempt.apply(shorter);
      if (result != null) {
        smallestFailure = result;
      }
      start = Math.min(start, steps.apply(smallestFailure).size() - 1) - length;
    }
    return smallestFailure;
  }
}
