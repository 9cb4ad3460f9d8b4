package io.seatkeeper.simulation.modelcheck;

import static org.assertj.core.api.Assertions.fail;

import io.seatkeeper.simulation.modelcheck.ParallelSeedRunner.FailedSeed;
import io.seatkeeper.testsupport.TestSeed;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The engine against the naive model, with all promises checked after every command.
 *
 * <p>{@code -Dseatkeeper.seeds=N} runs N seeds (24), {@code -Dseatkeeper.commands=M} M commands
 * each (2,000), {@code -Dseatkeeper.seed=S} begins with seed S (1) and runs no other unless N is
 * given, too.
 */
@Tag("integration")
class EngineModelTest {
  private static final int COMMANDS = Integer.getInteger("seatkeeper.commands", 2000);
  private static final long FIRST = TestSeed.first();
  private static final int SEEDS = Integer.getInteger("seatkeeper.seeds", TestSeed.count(24));

  /** An order that was confirmed is asked for again while its token has another open. */
  private static final long ASKED_FOR_AGAIN = 1811;

  @Test
  void shouldAgreeWithTheModelAndKeepEveryInvariant() throws InterruptedException {
    run(FIRST, SEEDS);
  }

  @Test
  void shouldPassTheSeedsThatOnceFailed() throws InterruptedException {
    run(ASKED_FOR_AGAIN, 1);
  }

  private static void run(long first, int seeds) throws InterruptedException {
    ParallelSeedRunner parallelSeedRunner = new ParallelSeedRunner(COMMANDS, EngineUnderTest::new);

    FailedSeed failed = parallelSeedRunner.run(first, seeds);

    if (failed != null) {
      String replay =
          "mvn test -pl verification/simulation -am -Dtest=EngineModelTest -Dseatkeeper.seed=%d -Dseatkeeper.commands=%d"
              .formatted(failed.seed(), failed.commands());
      fail(parallelSeedRunner.explain(failed, replay));
    }
  }
}
