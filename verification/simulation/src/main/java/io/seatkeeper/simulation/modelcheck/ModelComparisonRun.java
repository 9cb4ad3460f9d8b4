package io.seatkeeper.simulation.modelcheck;

import io.seatkeeper.core.command.Command.Checkpoint;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.outcome.ApplyResult;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.simulation.check.InvariantChecker;
import io.seatkeeper.simulation.check.ViewComparison;
import io.seatkeeper.simulation.model.NaiveShard;
import io.seatkeeper.simulation.workload.SimulationStep;
import io.seatkeeper.simulation.workload.WorkloadGenerator;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Applies the same steps to an engine and a model, and compares and checks them after each step.
 *
 * <p>A run ends at its first failure.
 */
public final class ModelComparisonRun {
  /** One seed in so many has no archives, which take steps away from selling. */
  private static final int ONLY_SELLING = 3;

  private final SystemUnderTest systemUnderTest;
  private final NaiveShard model;
  private final InvariantChecker invariants = new InvariantChecker();
  private final RecentIdentifiers names = new RecentIdentifiers();
  private final List<SimulationStep> unresolvedSteps = new ArrayList<>();
  private final List<SimulationStep> steps = new ArrayList<>();
  private final List<ApplyResult> results = new ArrayList<>();
  private final List<Long> hashes = new ArrayList<>();
  private final long initialHash;

  /** The engine must be empty. */
  public ModelComparisonRun(SystemUnderTest systemUnderTest, NaiveShard model) {
    this.systemUnderTest = systemUnderTest;
    this.model = model;
    model.setArchiveOracle(systemUnderTest.archives());
    this.initialHash = systemUnderTest.view().stateHash();
  }

  /** Runs a seed's workload; returns null if it passes. */
  public @Nullable ModelCheckFailure run(long seed, int commands) {
    WorkloadGenerator workload = new WorkloadGenerator(seed, model);
    if (seed % ONLY_SELLING == 2) {
      workload.disableArchives();
    }
    for (int command = 0; command < commands; command++) {
      ModelCheckFailure failure = applyStep(workload.nextStep());
      if (failure != null) {
        return failure;
      }
    }
    return null;
  }

  /** Runs given steps; null when all is well. */
  public @Nullable ModelCheckFailure run(List<SimulationStep> givenSteps) {
    for (SimulationStep step : givenSteps) {
      ModelCheckFailure failure = applyStep(step);
      if (failure != null) {
        return failure;
      }
    }
    return null;
  }

  private @Nullable ModelCheckFailure applyStep(SimulationStep rawStep) {
    SimulationStep step = withRealHash(rawStep);
    List<String> faults = new ArrayList<>();
    try {
      check(step, faults);
    } catch (RuntimeException e) {
      faults.add(describeException(e));
    }
    unresolvedSteps.add(rawStep);
    steps.add(step);
    return faults.isEmpty()
        ? null
        : new ModelCheckFailure(steps.size() - 1, unresolvedSteps, faults);
  }

  private void check(SimulationStep step, List<String> faults) {
    ApplyResult actual =
        systemUnderTest.apply(step.index(), step.logMillis(), step.wallMillis(), step.request());
    ApplyResult expected =
        model.apply(step.index(), step.logMillis(), step.wallMillis(), step.request());
    results.add(actual);
    hashes.add(systemUnderTest.view().stateHash());
    OutcomeComparison.compare(expected, actual, faults);
    names.add(step.request());
    faults.addAll(ViewComparison.differences(model, systemUnderTest.view(), names.identifiers()));
    faults.addAll(invariants.check(step.request(), actual, systemUnderTest.view()));
    faults.addAll(
        invariants.checkEverything(systemUnderTest.view(), systemUnderTest.computeStateHash()));
  }

  /** An exception with the place it came from. */
  public static String describeException(RuntimeException e) {
    StackTraceElement[] trace = e.getStackTrace();
    return e + (trace.length == 0 ? "" : " at " + trace[0]);
  }

  /** Fills in the placeholders of a checkpoint or an archive command. */
  private SimulationStep withRealHash(SimulationStep step) {
    if (!(step.request().command() instanceof Checkpoint placeholder)
        || placeholder.position() > 0) {
      Request request = systemUnderTest.archives().fillPlaceholders(step.request());
      return new SimulationStep(step.index(), step.logMillis(), step.wallMillis(), request);
    }
    int distance = (int) Math.min(-placeholder.position(), hashes.size());
    int position = hashes.size() - distance;
    long hash = position == 0 ? initialHash : hashes.get(position - 1);
    Checkpoint checkpoint = new Checkpoint(position, hash);
    return new SimulationStep(
        step.index(),
        step.logMillis(),
        step.wallMillis(),
        new Request(checkpoint, step.request().key()));
  }

  List<String> differences(ShardView other) {
    return ViewComparison.differences(systemUnderTest.view(), other, names.identifiers());
  }

  /** The steps taken, with the checkpoints' real hashes. */
  public List<SimulationStep> steps() {
    return Collections.unmodifiableList(steps);
  }

  /** Returns the steps with their placeholders, for replay in another run. */
  public List<SimulationStep> unresolvedSteps() {
    return Collections.unmodifiableList(unresolvedSteps);
  }

  public List<ApplyResult> answers() {
    return Collections.unmodifiableList(results);
  }

  /** The engine's state hash after each step. */
  public List<Long> hashes() {
    return Collections.unmodifiableList(hashes);
  }
}
