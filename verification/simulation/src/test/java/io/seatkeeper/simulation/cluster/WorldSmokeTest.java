package io.seatkeeper.simulation.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.simulation.cluster.SimulatedCluster.Options;
import io.seatkeeper.simulation.cluster.SimulatedCluster.Result;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A few whole seeds, as {@code simulate} runs them. {@link SimulatedClusterTest} runs many more.
 */
class WorldSmokeTest {
  @ParameterizedTest
  @ValueSource(longs = {1, 3})
  void shouldAgreeWithTheModelOnOneShard(long seed) {
    assertThat(SimulatedCluster.run(Options.USUAL, seed).faults()).isEmpty();
  }

  /** A group returns with the tombstone of a token in its waiting room, which then adds time. */
  @Test
  void shouldFollowAnEndedTokenThroughTwoMoves() {
    Result result = SimulatedCluster.run(Options.USUAL.withoutArchives(), 82);

    assertThat(result.faults()).isEmpty();
    assertThat(result.happened().get(SimulationEvent.MOVE)).isGreaterThanOrEqualTo(2);
  }

  /** EndToken runs under one key on both shards, and then a group moves between them. */
  @Test
  void shouldKeepTheOutcomeOfAKeyThatRanOnBothShards() {
    assertThat(SimulatedCluster.run(Options.USUAL.withoutArchives(), 326).faults()).isEmpty();
  }

  /** An order is restored into an event whose chart has lost the order's place since. */
  @Test
  void shouldRestoreAnOrderFromALargerChart() {
    assertThat(SimulatedCluster.run(Options.USUAL, 326).faults()).isEmpty();
  }

  /** A move is aborted while its target still has the frozen copy from the move before. */
  @Test
  void shouldKeepAStaleCopyFrozen() {
    assertThat(SimulatedCluster.run(Options.USUAL.withoutArchives(), 1814).faults()).isEmpty();
  }
}
