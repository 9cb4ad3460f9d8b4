package io.seatkeeper.simulation.cluster;

import io.seatkeeper.simulation.cluster.SimulatedCluster.Result;
import io.seatkeeper.simulation.modelcheck.Shrinker;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Describes a failed seed: the violated invariant, how to reproduce it, and a minimised list of
 * steps.
 */
public final class FailureReport {
  private static final int ATTEMPTS = 500;
  private static final int STEPS_SHOWN = 20;
  private static final int FAULTS_SHOWN = 8;

  private FailureReport() {}

  /**
   * Explains a failure.
   *
   * @param replay the command that shows it again
   */
  public static String of(Result failure, String replay) {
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
      Shrinker<LoggedStep, List<LoggedStep>> shrinker =
          new Shrinker<>(Function.identity(), FailureReport::failingPrefix, ATTEMPTS);
      steps = shrinker.shrink(log.subList(0, prefix));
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

  /** The steps up to the one that fails; null if none does. */
  private static @Nullable List<LoggedStep> failingPrefix(List<LoggedStep> steps) {
    int length = StepReplay.run(steps);
    return length > 0 ? steps.subList(0, length) : null;
  }
}
