package io.seatkeeper.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.version.VersionedFeature;
import io.seatkeeper.replication.AuditReader.AuditRecord;
import io.seatkeeper.replication.cluster.ClusterSetup;
import io.seatkeeper.replication.node.Node;
import io.seatkeeper.replication.node.QuorumLossRecovery;
import io.seatkeeper.replication.peer.PeerRejectedException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** A cluster is founded anew from what is left of one that lost its majority. */
@Timeout(120)
@Order(3)
@Execution(ExecutionMode.CONCURRENT)
@Tag("integration")
final class RecoveryTest {
  private static final int SEATS = 400;

  @TempDir private Path root;

  @Test
  void shouldRecoverFromTheOnlySurvivingDirectory() throws IOException {
    try (Cluster cluster = Cluster.ofSeats(root, 3, 50)) {
      int event = Hall.putOnSale(cluster.node(0), SEATS);
      Nodes.submit(
          cluster.node(0),
          Request.unkeyed(new SwitchFeatureVersion(VersionedFeature.PERSONAL_DATA.sinceVersion())));
      People.store(cluster.node(0), "Ada");
      Sale.sell(cluster.node(1), event, 0, 130);
      cluster.settled("main", ShardView::stateHash);
      Node last = cluster.node(2);
      Nodes.await("it is known everywhere", () -> "Ada".equals(People.read(last)));
      Nodes.await("its trail is whole", () -> Sale.auditLog(last, event).size() == 131);
      final long content = last.shard().read(ShardView::contentHash);
      final List<AuditRecord> auditLog = Sale.auditLog(last, event);
      final CausalToken before = last.shard().status().token();
      List.of(0, 1, 2).forEach(cluster::kill);
      cluster.emptyDirectory(0);
      cluster.emptyDirectory(1);

      try (ClusterSetup setup = new ClusterSetup(cluster.config(2));
          QuorumLossRecovery recovery = QuorumLossRecovery.open(setup, List.of())) {
        assertThat(recovery.copies()).containsOnlyKeys("main", "people");
        recovery.bootstrapCluster();
      }
      Node first = cluster.start(2);

      assertThat(first.shard().<Long>read(ShardView::contentHash)).isEqualTo(content);
      assertThat(Sale.auditLog(first, event)).isEqualTo(auditLog);
      assertThat(first.shard().await(before, Duration.ZERO))
          .as("a token of the lost cluster")
          .failsWithin(Duration.ofSeconds(5))
          .withThrowableOfType(ExecutionException.class)
          .withCauseInstanceOf(CausalTokenException.class);
      cluster.join(0);
      cluster.join(1);
      Sale.sell(cluster.node(0), event, 130, 140);
      cluster.settled("main", ShardView::stateHash);
      Nodes.await("people are kept", () -> "Ada".equals(People.read(cluster.node(1))));
      Nodes.await("all vote", () -> Cluster.voters(first, "main").size() == 3);
      assertThat(cluster.broken()).isEmpty();
    }
  }

  @Test
  void shouldRecoverFromTheNewestCopyAndRejectItsNodeAfterwards() throws IOException {
    try (Cluster cluster = Cluster.ofSeats(root, 3, 1_000)) {
      int event = Hall.putOnSale(cluster.node(0), SEATS);
      Sale.sell(cluster.node(0), event, 0, 10);
      int behind = cluster.aFollowingVoter("main");
      int ahead = (behind + 1) % 3;
      cluster.stop(behind);
      Sale.sell(cluster.node(ahead), event, 10, 20);
      final long content = cluster.node(ahead).shard().read(ShardView::contentHash);
      cluster.kill(ahead);
      cluster.kill(3 - behind - ahead);
      Path left = cluster.config(ahead).dataDirectory();

      try (ClusterSetup setup = new ClusterSetup(cluster.config(behind));
          QuorumLossRecovery recovery = QuorumLossRecovery.open(setup, List.of(left))) {
        assertThat(recovery.copies().get("main"))
            .extracting(QuorumLossRecovery.Copy::chosen)
            .containsExactly(false, true);
        recovery.bootstrapCluster();
      }

      Node first = cluster.start(behind);
      assertThat(first.shard().<Long>read(ShardView::contentHash)).isEqualTo(content);
      assertThatExceptionOfType(NodeStartException.class)
          .isThrownBy(() -> cluster.start(ahead))
          .withMessageContaining("was superseded")
          .matches(NodeStartException::isPermanent);
      cluster.emptyDirectory(ahead);
      Sale.sell(cluster.join(ahead), event, 20, 22);
      assertThat(cluster.broken()).isEmpty();
    }
  }

  @Test
  void shouldNotBootstrapBesideARunningCluster() throws IOException {
    try (Cluster cluster = Cluster.ofSeats(root, 3, 1_000);
        ClusterSetup setup = new ClusterSetup(cluster.config(2))) {
      Hall.putOnSale(cluster.node(0), SEATS);
      cluster.stop(2);

      assertThatExceptionOfType(PeerRejectedException.class)
          .isThrownBy(() -> QuorumLossRecovery.open(setup, List.of()))
          .withMessageContaining("start this node");

      cluster.start(2);
      assertThat(cluster.broken()).isEmpty();
    }
  }
}
