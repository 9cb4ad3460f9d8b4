package io.seatkeeper.simulation.modelcheck;

import io.seatkeeper.simulation.workload.SimulationStep;
import java.util.List;

/**
 * The first failure of a model check.
 *
 * @param step the number of the step that failed, from 0
 * @param steps what to run to see it again: at least all steps up to and with the one that failed
 * @param faults what does not hold, a sentence each
 */
public record ModelCheckFailure(int step, List<SimulationStep> steps, List<String> faults) {
  public ModelCheckFailure {
    steps = List.copyOf(steps);
    faults = List.copyOf(faults);
  }

  public SimulationStep failedStep() {
    return steps.get(step);
  }
}
