package io.seatkeeper.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command.ActivateGroupChunk;
import io.seatkeeper.core.command.Command.ForgetGroup;
import io.seatkeeper.core.command.Command.FreezeGroup;
import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.outcome.ApplyResult;
import io.seatkeeper.core.outcome.Outcome.GroupActivated;
import io.seatkeeper.core.snapshot.PlacementGroupExport;
import io.seatkeeper.core.version.VersionedFeature;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/** Two shards with the same workspace and chart, but clocks and keys of their own. */
final class MoveFixture {
  static final String GROUP = "season";

  final EngineFixture source = new EngineFixture();
  final EngineFixture target = new EngineFixture();

  MoveFixture() {
    target.now = 5_000_000;
    target.keys = 1_000_000;
    for (EngineFixture shard : List.of(source, target)) {
      shard.apply(
          Request.unkeyed(new SwitchFeatureVersion(VersionedFeature.MOVING.sinceVersion())));
    }
  }

  void freeze(long epoch) {
    source.done(new FreezeGroup(GROUP, epoch, "there"));
  }

  byte[] export(long epoch) {
    return export(source, epoch);
  }

  static byte[] export(EngineFixture shard, long epoch) {
    return Objects.requireNonNull(PlacementGroupExport.capture(shard.engine, GROUP, epoch)).bytes();
  }

  /** The whole group in one piece. */
  static ActivateGroupChunk whole(long epoch, byte[] bytes) {
    return new ActivateGroupChunk(GROUP, epoch, "here", 7, 0, 1, Bytes.copyOf(bytes));
  }

  /** The group in pieces of equal length. */
  static List<ActivateGroupChunk> pieces(long epoch, byte[] bytes, int count) {
    List<ActivateGroupChunk> pieces = new ArrayList<>();
    for (int piece = 0; piece < count; piece++) {
      int from = bytes.length * piece / count;
      int to = bytes.length * (piece + 1) / count;
      Bytes part = Bytes.copyOf(Arrays.copyOfRange(bytes, from, to));
      pieces.add(new ActivateGroupChunk(GROUP, epoch, "here", 7, piece, count, part));
    }
    return pieces;
  }

  /** Moves the group from here to there. */
  ApplyResult move(long epoch) {
    freeze(epoch);
    ApplyResult activated = target.apply(Request.unkeyed(whole(epoch, export(epoch))));
    assertThat(activated.outcome()).isEqualTo(new GroupActivated(GROUP, epoch));
    source.done(new ForgetGroup(GROUP, epoch));
    return activated;
  }
}
