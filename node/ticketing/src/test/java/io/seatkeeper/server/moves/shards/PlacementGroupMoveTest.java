package io.seatkeeper.server.moves.shards;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.FinishMove;
import io.seatkeeper.core.command.Command.FreezeGroup;
import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.command.GroupState;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.outcome.Outcome.GroupFrozen;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.state.PlacementGroupView;
import io.seatkeeper.core.state.ShardPlacementView;
import io.seatkeeper.core.version.VersionedFeature;
import io.seatkeeper.replication.ClusterConfig;
import io.seatkeeper.replication.NodeConfig;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardUnavailableException;
import io.seatkeeper.replication.cluster.ClusterSetup;
import io.seatkeeper.replication.node.Node;
import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.state.commands.ShardMoveRejectedException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A driver that was slow breaks nothing that others have done since. */
final class PlacementGroupMoveTest {
  private static final String GROUP = "opera";

  @TempDir private Path directory;

  @Test
  void shouldNotReviveASourceWhoseGroupHasMovedOn() throws IOException, InterruptedException {
    try (Node node = twoShards()) {
      Shard from = node.shard("s1");
      Shard to = node.shard("s2");
      AtomicBoolean overtaken = new AtomicBoolean();
      PlacementGroupMove late =
          move(
              node,
              step -> {
                if (step == PlacementGroupMoveStep.COPIED && !overtaken.getAndSet(true)) {
                  overtake(node);
                }
              });

      assertThatThrownBy(late::drive)
          .isInstanceOf(ShardUnavailableException.class)
          .hasMessageContaining("another driver");

      assertThat(overtaken).isTrue();
      assertThat(group(from)).isEqualTo(new PlacementGroupView(GROUP, 2, GroupState.FROZEN, "s2"));
      assertThat(group(to)).isEqualTo(new PlacementGroupView(GROUP, 3, GroupState.FROZEN, "s3"));
    }
  }

  @Test
  void shouldTreatAGroupAsLeftoverIfItMovesOnButNotIfItReturns() throws IOException {
    try (Node node = twoShards()) {
      Shard source = node.shard("s1");
      PlacementGroupView frozen = new PlacementGroupView(GROUP, 2, GroupState.FROZEN, "s2");

      assertThat(PlacementGroupMove.isLeftover(frozen, source, placed("s2", null))).isTrue();
      assertThat(PlacementGroupMove.isLeftover(frozen, source, placed("s2", "s3"))).isTrue();
      assertThat(PlacementGroupMove.isLeftover(frozen, source, placed("s2", "s1"))).isFalse();
    }
  }

  private static ShardPlacementView placed(String shard, @Nullable String movingTo) {
    return movingTo == null
        ? new ShardPlacementView(GROUP, shard, 2, null, 0, 2)
        : new ShardPlacementView(GROUP, shard, 2, movingTo, 3, 3);
  }

  /** Another driver takes the group to its destination, from where it is to go on. */
  private static void overtake(Node node) {
    try {
      move(node, PlacementGroupMoveStep.Listener.NONE).drive();
      Reply reply = ask(node.shard("s2"), new FreezeGroup(GROUP, 3, "s3"));
      assertThat(reply.outcome()).isEqualTo(new GroupFrozen(GROUP, 3));
    } catch (InterruptedException e) {
      throw new AssertionError("interrupted", e);
    }
  }

  private static PlacementGroupMove move(Node node, PlacementGroupMoveStep.Listener steps) {
    return new PlacementGroupMove(
        node.shard("main"),
        node.shard("s1"),
        node.shard("s2"),
        GROUP,
        2,
        PlacementGroupMoveTest::ask,
        steps,
        _ -> {},
        TimeSource.SYSTEM);
  }

  /** The catalogue agrees: it is not what is looked at here. */
  private static Reply ask(Shard shard, Command command) throws InterruptedException {
    Reply reply = shard.submit(Request.unkeyed(command)).join();
    if (reply.outcome() instanceof Rejected rejected && !(command instanceof FinishMove)) {
      throw new ShardMoveRejectedException(rejected);
    }
    return reply;
  }

  private static PlacementGroupView group(Shard shard) {
    return shard.read(view -> view.group(GROUP));
  }

  private Node twoShards() throws IOException {
    String address = "127.0.0.1:" + FreePort.any();
    NodeConfig config =
        NodeConfig.in(directory).inCluster(ClusterConfig.of("n1", address, List.of(address)));
    try (ClusterSetup setup = new ClusterSetup(config)) {
      setup.init(2);
    }
    Node node =
        Node.open(
            config,
            (stop, cause) -> {
              throw new AssertionError(stop.line(), cause);
            });
    for (Shard shard : node.shards()) {
      shard
          .submit(Request.unkeyed(new SwitchFeatureVersion(VersionedFeature.MOVING.sinceVersion())))
          .join();
    }
    return node;
  }
}
