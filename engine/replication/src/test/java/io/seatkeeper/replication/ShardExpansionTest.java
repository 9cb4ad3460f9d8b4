package io.seatkeeper.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command.CreateWorkspace;
import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.engine.SeatEngine;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.cluster.ClusterSetup;
import io.seatkeeper.replication.coordination.AddedShards;
import io.seatkeeper.replication.coordination.InitialVoters;
import io.seatkeeper.replication.node.Node;
import io.seatkeeper.replication.node.QuorumLossRecovery;
import io.seatkeeper.replication.state.ClusterDocuments;
import io.seatkeeper.replication.storage.DurableFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Shards that are added while nodes come and go. */
@Timeout(240)
@Tag("integration")
final class ShardExpansionTest {
  @TempDir private Path root;

  private static void start(Cluster cluster, int nodes, int version) {
    Shard main = cluster.found().shard();
    Nodes.get(main.submit(Request.unkeyed(new SwitchFeatureVersion(version))));
    Nodes.get(main.submit(workspace()));
    for (int node = 1; node < nodes; node++) {
      cluster.join(node);
    }
    cluster.last("main");
  }

  private static Request workspace() {
    return Request.unkeyed(
        new CreateWorkspace(
            "shop", Mode.TEST, "a".repeat(64), "b".repeat(64), Bytes.copyOf(new byte[32])));
  }

  private static List<String> add(Cluster cluster, int count) {
    try (ClusterSetup setup = new ClusterSetup(cluster.config(0))) {
      return setup.addShards(count);
    }
  }

  private static void assertHasWorkspace(Shard shard) {
    assertThat(shard.read(ShardView::workspaces).size()).isEqualTo(1);
  }

  @Test
  void shouldServeAnAddedShardAsSoonAsANodeHasJoinedOrRestarted() {
    try (Cluster cluster = Cluster.sellingSeats(root, 4, 2, 1000)) {
      start(cluster, 3, SeatEngine.NEWEST_FEATURE_VERSION);
      assertThat(add(cluster, 1)).containsExactly("s3");
      Nodes.get(cluster.node(2).shards().getLast().submit(workspace()));

      assertHasWorkspace(cluster.join(3).shards().get(3));
      int leader = cluster.leader("s3");
      cluster.kill(leader);
      assertHasWorkspace(cluster.start(leader).shards().get(3));
      assertThat(cluster.broken()).isEmpty();
    }
  }

  @Test
  void shouldActivateAShardOnlyWhenItsLostAnnouncerHasReturned() {
    try (Cluster cluster = Cluster.sellingSeats(root, 3, 1, 1000)) {
      start(cluster, 3, SeatEngine.NEWEST_FEATURE_VERSION);
      Node first = cluster.node(0);
      new ClusterDocuments(first.shard())
          .create(
              "log/shard.s1",
              InitialVoters.fromCatalogue(first.replica("main"), first.identity()).text());
      cluster.kill(0);
      ShardRouter router = cluster.node(1).router();
      Nodes.await("the others serve it", () -> router.shards().size() == 2);
      Nodes.await(
          "they miss the node",
          () ->
              cluster
                      .node(cluster.leader("main"))
                      .cluster()
                      .orElseThrow()
                      .adminClient()
                      .reachableNodes()
                      .size()
                  == 2);
      assertThatThrownBy(() -> add(cluster, 1)).hasMessageContaining("Start n1");
      assertThat(AddedShards.acceptingEvents(router)).hasSize(1);
      try (ClusterSetup setup = new ClusterSetup(cluster.config(1))) {
        assertThat(setup.pendingShards(setup.hellos().getFirst()))
            .singleElement()
            .asString()
            .startsWith("s1 does not accept events yet: it is waiting for n1");
      }

      cluster.start(0);

      Nodes.await("it is active", () -> AddedShards.acceptingEvents(router).size() == 2);
      assertThat(cluster.broken()).isEmpty();
    }
  }

  @Test
  void shouldRecoverAnAddedShardFromASurvivingDirectory() throws IOException {
    try (Cluster cluster = Cluster.sellingSeats(root, 1, 1, 1000)) {
      start(cluster, 1, SeatEngine.NEWEST_FEATURE_VERSION);
      add(cluster, 2);
      Nodes.get(cluster.node(0).shard("s2").submit(workspace()));
      cluster.stop(0);

      try (ClusterSetup setup = new ClusterSetup(cluster.config(0));
          QuorumLossRecovery recovery = QuorumLossRecovery.open(setup, List.of())) {
        recovery.bootstrapCluster();
      }

      assertHasWorkspace(cluster.start(0).shards().get(2));
    }
  }

  @Test
  void shouldNameTheMissingFolderOfAnAddedShard() throws IOException {
    try (Cluster cluster = Cluster.sellingSeats(root, 1, 1, 1000)) {
      start(cluster, 1, SeatEngine.NEWEST_FEATURE_VERSION);
      add(cluster, 1);
      cluster.stop(0);
      Path folder = root.resolve("n1/shards/s1");
      DurableFiles.deleteTree(folder);

      assertThatThrownBy(() -> cluster.start(0)).hasMessageContaining(folder + " is missing");
    }
  }

  @ParameterizedTest
  @CsvSource({"29,1,has not reached feature version 30", "30,64,up to 64 shards"})
  void shouldReportWhyNoShardIsAdded(int version, int count, String reason) {
    try (Cluster cluster = Cluster.sellingSeats(root, 1, 1, 1000)) {
      start(cluster, 1, version);

      assertThatThrownBy(() -> add(cluster, count)).hasMessageContaining(reason);
      assertThat(cluster.node(0).shard().read(AddedShards::readFrom).announced()).isEmpty();
    }
  }
}
