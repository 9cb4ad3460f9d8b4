package io.seatkeeper.server.http;

import static io.seatkeeper.replication.NodeBuildInfo.MINIMUM_VERSION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.core.command.Command.SwitchBehaviour;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.version.VersionedFeature;
import io.seatkeeper.core.workspace.WorkspaceView;
import io.seatkeeper.replication.ClusterConfig;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.cluster.ClusterSetup;
import io.seatkeeper.replication.cluster.PeerStatus;
import io.seatkeeper.replication.node.Node;
import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.replication.peer.PeerRefusedException;
import io.seatkeeper.replication.peer.PeerUnreachableException;
import io.seatkeeper.server.api.admin.setup.NewWorkspace;
import io.seatkeeper.server.auth.WorkspaceKeys;
import io.seatkeeper.server.upgrade.ShardVersions;
import io.seatkeeper.testsupport.Until;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A cluster below the minimum feature version is stopped once, and then reaches it by itself. */
@Tag("integration")
@Timeout(240)
class MinimumVersionTest {
  private static final int OLD = VersionedFeature.RESALE.sinceVersion();

  @TempDir private Path directory;
  private final WorkspaceKeys keys = WorkspaceKeys.random("main", Mode.TEST, new SecureRandom());
  private final List<Future<SeatkeeperServer>> starts = new ArrayList<>();
  private final ExecutorService starter = Executors.newCachedThreadPool();

  @AfterEach
  void stop() {
    starter.shutdownNow();
    starter.close();
    starts.stream()
        .filter(start -> start.state() == Future.State.SUCCESS)
        .parallel()
        .forEach(start -> start.resultNow().close());
  }

  @Test
  void shouldServeOnceEveryMemberRunsAndEveryShardHasTheMinimumVersion() throws Exception {
    List<ServerConfig> configs = writeOldCluster();

    start(configs.get(0));
    start(configs.get(1));
    try (ClusterSetup operator = new ClusterSetup(configs.getFirst().node())) {
      Until.holds("two of three nodes have opened their logs", () -> openNodes(operator) == 2);

      assertThatExceptionOfType(PeerRefusedException.class)
          .isThrownBy(() -> ShardVersions.switchAll(operator, MINIMUM_VERSION, _ -> {}));
      assertThat(ShardVersions.of(operator.hellos(), "main")).isEqualTo(OLD);
      assertThat(starts).noneMatch(Future::isDone);
    }

    start(configs.get(2));
    for (Future<SeatkeeperServer> start : starts) {
      SeatkeeperServer server = start.get();
      Until.holds("the node is ready", server::isReady);

      assertThat(server.router().shards())
          .extracting(shard -> shard.<Integer>read(ShardView::behaviourVersion))
          .containsExactly(MINIMUM_VERSION, MINIMUM_VERSION, MINIMUM_VERSION);
      assertThat(server.freshKeys()).isNull();
      assertThat(server.shard().read(ShardView::workspaces))
          .extracting(WorkspaceView::publicKeyHash)
          .containsExactly(WorkspaceKeys.hash(keys.publicKey()));
    }
  }

  private void start(ServerConfig config) {
    starts.add(starter.submit(() -> SeatkeeperServer.start(config)));
  }

  private static long openNodes(ClusterSetup operator) {
    try {
      return operator.hellos().stream().filter(PeerStatus::isAvailable).count();
    } catch (PeerUnreachableException _) {
      return 0;
    }
  }

  /** Three voters with two shards beside the catalogue, which have all been stopped. */
  private List<ServerConfig> writeOldCluster() {
    List<String> addresses = Stream.generate(() -> "127.0.0.1:" + FreePort.any()).limit(3).toList();
    List<ServerConfig> configs = new ArrayList<>();
    List<Node> nodes = new ArrayList<>();
    try {
      for (String address : addresses) {
        String name = "n" + (configs.size() + 1);
        Path data = directory.resolve(name);
        ServerConfig config =
            TestServer.config(data)
                .withNode(
                    TestServer.stableMember(data, ClusterConfig.of(name, address, addresses)));
        configs.add(config);
        try (ClusterSetup setup = new ClusterSetup(config.node())) {
          var _ = nodes.isEmpty() ? setup.init(2) : setup.join();
        }
        nodes.add(Node.open(config.node(), config.fatal()));
      }
      Node founder = nodes.getFirst();
      for (Shard shard : founder.shards()) {
        shard.submit(Request.unkeyed(new SwitchBehaviour(OLD))).join();
      }
      founder.shard().submit(Request.unkeyed(NewWorkspace.createCommand(keys, false))).join();
      Until.holds(
          "every node votes in every log, including that for personal data",
          () ->
              nodes.stream().allMatch(node -> node.personalData().isOpen())
                  && founder.quorumStatuses().stream().allMatch(log -> log.voters().size() == 3));
    } finally {
      nodes.parallelStream().forEach(Node::close);
    }
    return configs;
  }
}
