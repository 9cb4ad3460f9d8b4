package io.seatkeeper.simulation.modelcheck;

import io.seatkeeper.simulation.workload.SimulationStep;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Runs many seeds in parallel on all cores. */
public final class ParallelSeedRunner {
  private static final int STEPS_SHOWN = 25;

  private final int commands;
  private final Supplier<SystemUnderTest> newSubject;

  /**
   * Creates a runner.
   *
   * @param commands how many commands each seed runs
   * @param newSubject makes an engine with nothing in it; called from several threads
   */
  public ParallelSeedRunner(int commands, Supplier<SystemUnderTest> newSubject) {
    this.commands = commands;
    this.newSubject = newSubject;
  }

  public record FailedSeed(long seed, int commands, ModelCheckFailure failure) {}

  /**
   * Runs {@code seeds} seeds from {@code first} on.
   *
   * @return the first of them that fails, or null when all is well
   */
  public @Nullable FailedSeed run(long first, int seeds) throws InterruptedException {
    int cores = Runtime.getRuntime().availableProcessors();
    try (ExecutorService workers = Executors.newFixedThreadPool(cores)) {
      List<Future<@Nullable ModelCheckFailure>> runs = new ArrayList<>();
      for (long seed = first; seed < first + seeds; seed++) {
        SeedRun run = new SeedRun(seed, newSubject);
        runs.add(workers.submit(() -> run.run(commands)));
      }
      for (int run = 0; run < seeds; run++) {
        ModelCheckFailure failure = runs.get(run).get();
        if (failure != null) {
          workers.shutdownNow();
          return new FailedSeed(first + run, commands, failure);
        }
      }
      return null;
    } catch (ExecutionException e) {
      throw new IllegalStateException("a run broke instead of failing", e.getCause());
    }
  }

  /** Shrinks a failure and reports its seed, step, command and log. */
  public String explain(FailedSeed failure, String replay) {
    SeedRun run = new SeedRun(failure.seed(), newSubject);
    ModelCheckFailure smallestFailure = run.shrink(failure.failure());
    StringBuilder text = new StringBuilder();
    text.append("seed ").append(failure.seed()).append(", step ").append(failure.failure().step());
    text.append(": ").append(failure.failure().failedStep()).append('\n');
    failure.failure().faults().forEach(fault -> text.append("  ").append(fault).append('\n'));
    text.append("run it again: ").append(replay).append('\n');
    List<SimulationStep> steps = smallestFailure.steps();
    text.append("shrunk to ").append(steps.size()).append(" steps; the last of them:\n");
    for (SimulationStep step :
        steps.subList(Math.max(0, steps.size() - STEPS_SHOWN), steps.size())) {
      text.append("  ").append(step).append('\n');
    }
    smallestFailure.faults().forEach(fault -> text.append("  ").append(fault).append('\n'));
    return text.toString();
  }
}
