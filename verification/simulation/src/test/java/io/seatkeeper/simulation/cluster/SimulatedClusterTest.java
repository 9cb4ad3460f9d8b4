package io.seatkeeper.simulation.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.seatkeeper.simulation.cluster.SimulatedCluster.Options;
import io.seatkeeper.simulation.cluster.SimulatedCluster.Result;
import io.seatkeeper.testsupport.TestSeed;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Whole clusters in one thread, and what happens in them: a world in which nothing goes wrong shows
 * nothing.
 *
 * <p>{@code -Dseatkeeper.seeds=N} runs N seeds (24), {@code -Dseatkeeper.seed=S} begins with seed S
 * (1).
 */
@Tag("integration")
class SimulatedClusterTest {
  private static final long FIRST = TestSeed.first();
  private static final int SEEDS = Integer.getInteger("seatkeeper.seeds", TestSeed.count(24));
  private static final Options SHORT = new Options(2000, 3, 200);

  @Test
  void shouldKeepEveryInvariantUnderAnyFault() throws InterruptedException {
    SeedSearch search = new SeedSearch(SHORT, Runtime.getRuntime().availableProcessors());

    Result failed = search.run(FIRST, SEEDS, () -> false);

    if (failed != null) {
      fail(
          FailureReport.of(
              failed, "./seatkeeper simulate --seed " + failed.seed() + " --steps 2000"));
    }
    SimulationTotals totals = search.totals();
    assertThat(totals.seeds()).isEqualTo(SEEDS);
    assertThat(totals.steps()).isGreaterThanOrEqualTo(2000L * SEEDS);
    assertThat(totals.fewestObjects()).isGreaterThanOrEqualTo(200);
    if (SEEDS >= 24) {
      for (SimulationEvent simulationEvent : SimulationEvent.values()) {
        assertThat(totals.of(simulationEvent)).as("%s", simulationEvent).isPositive();
      }
    }
  }

  @Test
  void shouldBeDeterministicForTheSameSeed() {
    Options options = new Options(600, 3, 200);

    Result one = SimulatedCluster.run(options, 7);
    Result again = SimulatedCluster.run(options, 7);

    assertThat(again.happened()).isEqualTo(one.happened());
    assertThat(again.steps()).isEqualTo(one.steps());
    assertThat(SimulatedCluster.run(options, 8).happened()).isNotEqualTo(one.happened());
  }

  /** The announced time comes with a request that updates nothing: the opening is not its doing. */
  @Test
  void shouldNotMistakeAnOpeningForAnUpdate() {
    assertThat(SimulatedCluster.run(Options.USUAL.withoutArchives(), 448).faults()).isEmpty();
  }

  /**
   * A token is extended under one key on two shards, and then groups move from one to the other:
   * the later of the two answers stays.
   */
  @Test
  void shouldNotMistakeAnExtensionOnTwoShardsForALostOutcome() {
    assertThat(SimulatedCluster.run(Options.USUAL.withoutArchives(), 1542).faults()).isEmpty();
  }

  /** A restore replaces a confirmed order with an older, cancelled version that has other seats. */
  @Test
  void shouldCheckTheSeatsThatAnOrderHadWhenItWasConfirmed() {
    assertThat(SimulatedCluster.run(Options.USUAL, 39_158_931).faults()).isEmpty();
  }

  /** A seller withdraws an offer in a full area, in which two baskets hold places. */
  @Test
  void shouldTakeAWithdrawnPlaceFromTheSameBasketAsTheEngine() {
    assertThat(SimulatedCluster.runOnce(Options.USUAL, 736).faults()).isEmpty();
  }

  @Test
  void shouldRunOnOneMachineAndOnFive() {
    assertThat(SimulatedCluster.run(new Options(600, 1, 200), 1).faults()).isEmpty();
    assertThat(SimulatedCluster.run(new Options(600, 5, 200), 2).faults()).isEmpty();
  }
}
