package io.seatkeeper.simulation.modelcheck;

import io.seatkeeper.core.codec.ChangeCodec;
import io.seatkeeper.core.codec.CommandCodec;
import io.seatkeeper.core.codec.OutcomeCodec;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.outcome.ApplyResult;
import io.seatkeeper.core.outcome.Change;
import io.seatkeeper.simulation.model.NaiveShard;
import io.seatkeeper.simulation.workload.SimulationStep;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * All checks for one seed: the comparison with the model, a replay of the encoded log on a second
 * replica, and a third replica restored from the second's snapshot. That snapshot is serialised
 * only after the second replica has moved on.
 */
public final class SeedRun {
  private static final int SHRINKING_ATTEMPTS = 600;

  private final long seed;
  private final Supplier<SystemUnderTest> newSubject;

  /**
   * Creates a run.
   *
   * @param newSubject makes an engine with nothing in it
   */
  public SeedRun(long seed, Supplier<SystemUnderTest> newSubject) {
    this.seed = seed;
    this.newSubject = newSubject;
  }

  /** Runs the seed's workload; returns null if it passes. */
  public @Nullable ModelCheckFailure run(int commands) {
    ModelComparisonRun comparison = new ModelComparisonRun(newSubject.get(), new NaiveShard());
    ModelCheckFailure failure = comparison.run(seed, commands);
    return failure != null ? failure : replay(comparison);
  }

  /** Runs given steps in the same way; null when all is well. */
  public @Nullable ModelCheckFailure run(List<SimulationStep> steps) {
    ModelComparisonRun comparison = new ModelComparisonRun(newSubject.get(), new NaiveShard());
    ModelCheckFailure failure = comparison.run(steps);
    return failure != null ? failure : replay(comparison);
  }

  /** The shortest failing steps that can be found in bounded time. */
  public ModelCheckFailure shrink(ModelCheckFailure failure) {
    Shrinker<SimulationStep, ModelCheckFailure> shrinker =
        new Shrinker<>(ModelCheckFailure::steps, this::run, SHRINKING_ATTEMPTS);
    return shrinker.shrink(failure);
  }

  private @Nullable ModelCheckFailure replay(ModelComparisonRun comparison) {
    int steps = comparison.steps().size();
    int middle = steps * (1 + Math.floorMod(seed, 7)) / 8;
    Replica second = new Replica("a replica that replayed the log", newSubject.get(), comparison);
    ModelCheckFailure failure = second.replaySteps(0, middle);
    if (failure != null) {
      return failure;
    }
    Supplier<SystemUnderTest> snapshot = second.subject.snapshot();
    failure = second.replaySteps(middle, steps);
    if (failure != null) {
      return failure;
    }
    Replica third = new Replica("a replica restored at step " + middle, snapshot.get(), comparison);
    failure = third.replaySteps(middle, steps);
    return failure != null ? failure : third.compareAtTheEnd();
  }

  /** A replica that must answer as the first one did, with the same hash after each step. */
  private record Replica(String name, SystemUnderTest subject, ModelComparisonRun original) {
    @Nullable ModelCheckFailure replaySteps(int from, int to) {
      if (from > 0 && subject.view().stateHash() != original.hashes().get(from - 1)) {
        return failure(from - 1, List.of("I6: " + name + " has another hash"));
      }
      for (int i = from; i < to; i++) {
        List<String> faults = new ArrayList<>();
        try {
          applyStep(i, faults);
        } catch (RuntimeException e) {
          faults.add(name + ": " + ModelComparisonRun.describeException(e));
        }
        if (!faults.isEmpty()) {
          return failure(i, faults);
        }
      }
      return null;
    }

    @Nullable ModelCheckFailure compareAtTheEnd() {
      List<String> differences = original.differences(subject.view());
      return differences.isEmpty() ? null : failure(original.steps().size() - 1, differences);
    }

    private void applyStep(int at, List<String> faults) {
      SimulationStep step = original.steps().get(at);
      byte[] bytes = CommandCodec.encode(step.request());
      Request request = CommandCodec.decode(bytes, 0, bytes.length);
      ApplyResult expected = original.answers().get(at);
      ApplyResult actual =
          subject.apply(step.index(), step.logMillis(), step.wallMillis(), request);
      if (!actual.equals(expected)) {
        faults.add("I6: " + name + " answered " + actual + " instead of " + expected);
      }
      if (at % 10 == 0) {
        checkCodecRoundTrip(actual, faults);
      }
      if (subject.view().stateHash() != original.hashes().get(at)) {
        faults.add("I6: " + name + " has another hash");
      }
      if (at % 100 == 0 && subject.computeStateHash() != subject.view().stateHash()) {
        faults.add("I6: " + name + " has another hash incrementally than from scratch");
      }
    }

    /** Outcomes and changes survive encoding and decoding. */
    private static void checkCodecRoundTrip(ApplyResult result, List<String> faults) {
      byte[] outcome = OutcomeCodec.encode(result.outcome());
      if (!OutcomeCodec.decode(outcome, 0, outcome.length).equals(result.outcome())) {
        faults.add("the bytes of an outcome read otherwise: " + result.outcome());
      }
      for (Change change : result.changes()) {
        byte[] bytes = ChangeCodec.encode(change);
        if (!ChangeCodec.decode(bytes, 0, bytes.length).equals(change)) {
          faults.add("the bytes of a change read otherwise: " + change);
        }
      }
    }

    private ModelCheckFailure failure(int step, List<String> faults) {
      return new ModelCheckFailure(step, original.unresolvedSteps(), faults);
    }
  }
}
