package io.seatkeeper.core.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.seatkeeper.core.command.Command.Checkpoint;
import io.seatkeeper.core.command.Command.ConfigureShard;
import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.failure.StateDivergedException;
import io.seatkeeper.core.outcome.Outcome.CheckpointPassed;
import io.seatkeeper.core.outcome.Outcome.FeatureVersionSwitched;
import io.seatkeeper.core.outcome.Outcome.ShardConfigured;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.ShardStateSnapshot;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The internal commands: checkpoints, switches of the feature version, and limits. */
class ShardCommandTest {
  private final EngineFixture shard = new EngineFixture();
  private final int event = shard.event("show");

  @Test
  void shouldPassACheckpointOfAnEarlierPosition() {
    long position = shard.engine.view().position();
    long hash = shard.engine.view().stateHash();
    shard.done(shard.hold(1, event, 0));

    assertThat(shard.done(new Checkpoint(position, hash)))
        .isEqualTo(new CheckpointPassed(position));
  }

  @Test
  void shouldStopAtACheckpointThatNamesAnotherHash() {
    long position = shard.engine.view().position();
    long hash = shard.engine.view().stateHash();

    assertThatExceptionOfType(StateDivergedException.class)
        .isThrownBy(() -> shard.apply(new Checkpoint(position, hash + 1)))
        .withMessageContaining("command " + position);
  }

  @Test
  void shouldPassCheckpointsFromBeforeARestore() {
    long position = shard.engine.view().position();

    EngineFixture restored = shard.restored();

    restored.done(new Checkpoint(position - 1, 1));
  }

  @Test
  void shouldRejectACheckpointOfTheFuture() {
    long position = shard.engine.view().position();

    shard.rejected(new Checkpoint(position + 1, 1), Rejection.MALFORMED_COMMAND);
    shard.rejected(new Checkpoint(-1, 1), Rejection.MALFORMED_COMMAND);
  }

  @Test
  void shouldStopBeforeAnUnknownFeatureVersion() {
    int newest = SeatEngine.NEWEST_FEATURE_VERSION;

    assertThat(shard.done(new SwitchFeatureVersion(newest)))
        .isEqualTo(new FeatureVersionSwitched(newest));
    shard.rejected(new SwitchFeatureVersion(0), Rejection.MALFORMED_COMMAND);
    assertThatExceptionOfType(StateDivergedException.class)
        .isThrownBy(() -> shard.apply(new SwitchFeatureVersion(newest + 1)));
  }

  @Test
  void shouldStartAtTheOldestFeatureVersionAndKeepItInTheState() {
    assertThat(shard.engine.view().featureVersion()).isEqualTo(SeatEngine.OLDEST_FEATURE_VERSION);
    assertThat(shard.engine.image().featureVersion()).isEqualTo(SeatEngine.OLDEST_FEATURE_VERSION);
    assertThat(shard.restored().engine.view().featureVersion())
        .isEqualTo(SeatEngine.OLDEST_FEATURE_VERSION);
  }

  @Test
  void shouldChangeTheStateHashWithTheFeatureVersion() {
    long hash = shard.engine.computeStateHash();

    shard.engine.state().switchFeatureVersion(SeatEngine.NEWEST_FEATURE_VERSION + 1);

    assertThat(shard.engine.view().featureVersion())
        .isEqualTo(SeatEngine.NEWEST_FEATURE_VERSION + 1);
    assertThat(shard.engine.view().stateHash()).isNotEqualTo(hash);
    assertThat(shard.engine.view().stateHash()).isEqualTo(shard.engine.computeStateHash());
  }

  /**
   * Going on with an older feature version would diverge from the replicas that know the newer one.
   */
  @Test
  void shouldNotRestoreAStateOfAnUnknownFeatureVersion() {
    shard.engine.state().switchFeatureVersion(SeatEngine.NEWEST_FEATURE_VERSION + 1);
    ShardStateSnapshot newer = shard.engine.image();
    shard.engine.state().switchFeatureVersion(SeatEngine.OLDEST_FEATURE_VERSION - 1);
    ShardStateSnapshot older = shard.engine.image();

    for (ShardStateSnapshot unknown : List.of(newer, older)) {
      assertThatExceptionOfType(StateDivergedException.class)
          .isThrownBy(() -> SeatEngine.fromSnapshot(unknown))
          .withMessageContaining("feature version " + unknown.featureVersion());
    }
  }

  @Test
  void shouldRejectAnOlderFeatureVersionTheSameWayOnEveryReplica() {
    EngineFixture other = shard.restored();

    for (EngineFixture replica : List.of(shard, other)) {
      for (int version : new int[] {0, -1, Integer.MIN_VALUE}) {
        assertThat(replica.rejected(new SwitchFeatureVersion(version), Rejection.MALFORMED_COMMAND))
            .isEqualTo("version");
      }
    }

    assertThat(other.engine.view().stateHash()).isEqualTo(shard.engine.view().stateHash());
  }

  @Test
  void shouldBoundTheRequestLog() {
    assertThat(shard.done(new ConfigureShard(77, 5000))).isEqualTo(new ShardConfigured());

    assertThat(shard.engine.view().requestCapacity()).isEqualTo(77);
    assertThat(shard.engine.view().requestWindowMillis()).isEqualTo(5000);
    shard.rejected(new ConfigureShard(0, 5000), Rejection.MALFORMED_COMMAND);
    shard.rejected(new ConfigureShard(Integer.MAX_VALUE, 5000), Rejection.MALFORMED_COMMAND);
    shard.rejected(new ConfigureShard(1, 999), Rejection.MALFORMED_COMMAND);
  }

  @Test
  void shouldReachTheSameHashByTheSameCommands() {
    EngineFixture other = new EngineFixture();
    other.event("show");

    shard.done(shard.hold(1, event, 0, 1));
    assertThat(other.engine.view().stateHash()).isNotEqualTo(shard.engine.view().stateHash());
    other.done(other.hold(1, event, 0, 1));

    assertThat(other.engine.view().stateHash()).isEqualTo(shard.engine.view().stateHash());
  }
}
