package io.seatkeeper.simulation.modelcheck;

import io.seatkeeper.simulation.workload.SimulationStep;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Minimises a failing list of steps by removing runs of steps, longest first, as long as the rest
 * still fails. The number of attempts is limited.
 */
public final class Shrinker {
  private final Function<List<SimulationStep>, @Nullable ModelCheckFailure> attempt;
  private int attemptsLeft;

  /**
   * Creates a shrinker.
   *
   * @param attempt runs steps on a fresh engine and model
   * @param attempts the maximum number of runs
   */
  public Shrinker(
      Function<List<SimulationStep>, @Nullable ModelCheckFailure> attempt, int attempts) {
    this.attempt = attempt;
    this.attemptsLeft = attempts;
  }

  /** The smallest failure found; the given one when nothing can be left out. */
  public ModelCheckFailure shrink(ModelCheckFailure failure) {
    ModelCheckFailure smallestFailure = failure;
    for (int length = failure.steps().size() / 2; length >= 1; length /= 2) {
      smallestFailure = removeStepRuns(smallestFailure, length);
    }
    int before;
    do {
      before = smallestFailure.steps().size();
      smallestFailure = removeStepRuns(smallestFailure, 1);
    } while (smallestFailure.steps().size() < before);
    return smallestFailure;
  }

  /** Leaves out as many runs of {@code length} steps as it can, from the end to the beginning. */
  private ModelCheckFailure removeStepRuns(ModelCheckFailure failure, int length) {
    ModelCheckFailure smallestFailure = failure;
    int start = smallestFailure.steps().size() - 1 - length;
    while (start >= 0 && attemptsLeft > 0) {
      attemptsLeft--;
      List<SimulationStep> shorter = new ArrayList<>(smallestFailure.steps());
      shorter.subList(start, start + length).clear();
      ModelCheckFailure result = attempt.apply(shorter);
      if (result != null) {
        smallestFailure = result;
      }
      start = Math.min(start, smallestFailure.steps().size() - 1) - length;
    }
    return smallestFailure;
  }
}
