package io.seatkeeper.simulation.modelcheck;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Command.Checkpoint;
import io.seatkeeper.core.command.Command.Tick;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.outcome.ApplyResult;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.simulation.model.NaiveShard;
import io.seatkeeper.simulation.workload.SimulationStep;
import io.seatkeeper.simulation.workload.WorkloadGenerator;
import java.util.EnumSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A rejected request and a repeated one leave no trace: an engine that is given a tick instead of
 * each ends at the same state hash after every step.
 */
@Tag("integration")
class AllOrNothingTest {
  private static final int SEEDS = 30;
  private static final int COMMANDS = 1500;

  @Test
  void shouldChangeNothingWhenItRejectsOrRepeats() {
    EnumSet<Rejection> met = EnumSet.noneOf(Rejection.class);
    int repeated = 0;
    for (long seed = 1; seed <= SEEDS; seed++) {
      NaiveShard model = new NaiveShard();
      WorkloadGenerator world = new WorkloadGenerator(seed, model);
      EngineUnderTest asked = new EngineUnderTest();
      EngineUnderTest ticked = new EngineUnderTest();
      for (int command = 0; command < COMMANDS; command++) {
        SimulationStep step = world.nextStep();
        model.apply(step.index(), step.logMillis(), step.wallMillis(), step.request());

        ApplyResult answer = apply(asked, step, step.request());
        boolean traceless = answer.repeated();
        if (answer.outcome() instanceof Rejected rejected && !answer.repeated()) {
          met.add(rejected.rejection());
          traceless = true;
        }
        apply(ticked, step, traceless ? Request.unkeyed(new Tick()) : step.request());

        repeated += answer.repeated() ? 1 : 0;
        assertThat(ticked.view().stateHash())
            .as("seed %d, step %d: %s -> %s", seed, command, step, answer)
            .isEqualTo(asked.view().stateHash());
      }
      assertThat(ticked.computeStateHash()).isEqualTo(asked.computeStateHash());
    }

    assertThat(met).hasSizeGreaterThan(Rejection.values().length * 3 / 4);
    assertThat(repeated).isGreaterThan(100);
  }

  private static ApplyResult apply(EngineUnderTest engine, SimulationStep step, Request request) {
    Request asTaken = isWishedCheckpoint(request) ? Request.unkeyed(new Tick()) : request;
    return engine.apply(
        step.index(),
        step.logMillis(),
        step.wallMillis(),
        engine.archives().fillPlaceholders(asTaken));
  }

  /** The world wishes for a checkpoint by a position that is not above zero. */
  private static boolean isWishedCheckpoint(Request request) {
    return request.command() instanceof Checkpoint;
  }
}
