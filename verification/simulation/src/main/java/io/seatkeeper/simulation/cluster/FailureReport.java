package io.seatkeeper.simulation.cluster;

import io.seatkeeper.simulation.cluster.SimulatedCluster.Result;
import java.util.ArrayList;
import java.util.List;

/**
 * Describes a failed seed: the violated invariant, how to reproduce it, and a minimised list of
 * steps.
 */
public final class FailureReport {
  private static final int ATTEMPTS = 500;
  private static final int STEPS_SHOWN = 20;
  private static final int FAULTS_SHOWN = 8;

  private int attempts = ATTEMPTS;

  private FailureReport() {}

  /**
   * Explains a failure.
   *
   * @param replay the command that shows it again
   */
  public static String of(Result failure, String replay) {
    return new FailureReport().explain(failure, replay);
  }

  private String explain(Result failure, String replay) {
    StringBuilder text = new StringBuilder();
    List<LoggedStep> log = failure.log();
    text.append("seed ").append(failure.seed()).append(", step ").append(log.size());
    if (!log.isEmpty()) {
      text.append(": ").append(describe(log.getLast()));
    }
    text.append('\n');
    failure.faults().stream()
        .limit(FAULTS_SHOWN)
        .forEach(fault -> text.append("  ").append(fault).append('\n'));
    text.append("run it again: ").append(replay).append('\n');
    text.append("what happened to machines and logs last:\n");
    failure.notes().forEach(note -> text.append("  ").append(note).append('\n'));
    List<LoggedStep> steps = log;
    int prefix = StepReplay.run(log);
    if (prefix > 0) {
      steps = shrink(log.subList(0, prefix));
      text.append("shrunk from ").append(log.size()).append(" to ").append(steps.size());
      text.append(" steps, which fail by themselves; the last of them:\n");
    } else {
      text.append("the smallest failing prefix has ").append(log.size());
      text.append(" steps: without what happened to the machines they do not fail; the last:\n");
    }
    for (LoggedStep step : steps.subList(Math.max(0, steps.size() - STEPS_SHOWN), steps.size())) {
      text.append("  ").append(describe(step)).append('\n');
    }
    return text.toString();
  }

  private static String describe(LoggedStep step) {
    return "%s at %d ms: %s%s"
        .formatted(
            step.shard(),
            step.step().logMillis(),
            step.step().request().command(),
            step.step().request().key() == null ? "" : ", with a key");
  }

  /** Leaves out runs of steps, long ones first, for as long as what remains still fails. */
  private List<LoggedStep> shrink(List<LoggedStep> failing) {
    List<LoggedStep> best = failing;
    for (int length = failing.size() / 2; length >= 1; length /= 2) {
      best = removeStepRuns(best, length);
    }
    int before;
    do {
      before = best.size();
      best = removeStepRuns(best, 1);
    } while (best.size() < before);
    return best;
  }

  private List<LoggedStep> removeStepRuns(List<LoggedStep> failing, int length) {
    List<LoggedStep> best = failing;
    int start = best.size() - 1 - length;
    while (start >= 0 && attempts > 0) {
      attempts--;
      List<LoggedStep> shorter = new ArrayList<>(best);
      shorter.subList(start, start + length).clear();
      int prefix = StepReplay.run(shorter);
      if (prefix > 0) {
        best = shorter.subList(0, prefix);
      }
      start = Math.min(start, best.size() - 1) - length;
    }
    return best;
  }
}
