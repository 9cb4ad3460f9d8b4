package io.seatkeeper.replication.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.engine.SeatEngine;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.version.VersionedFeature;
import io.seatkeeper.replication.Cluster;
import io.seatkeeper.replication.NodeBuildInfo;
import io.seatkeeper.replication.Nodes;
import io.seatkeeper.replication.peer.PeerRejectedException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(180)
@Tag("integration")
class FeatureVersionSwitchTest {
  private static final int NEWEST = SeatEngine.NEWEST_FEATURE_VERSION;
  private static final int OLDER = VersionedFeature.MOVING.sinceVersion();

  @TempDir private Path root;

  @Test
  void shouldUpgradeAClusterOfAnOlderBuildToTheNewestVersion() {
    try (Cluster cluster = Cluster.stableOfSeats(root, 3, 1_000_000);
        ClusterSetup operator = new ClusterSetup(cluster.config(1))) {
      Nodes.submit(cluster.node(0), Request.unkeyed(new SwitchFeatureVersion(OLDER)));
      assertThat(operator.hellos())
          .hasSize(3)
          .allSatisfy(node -> assertThat(node.build()).isEqualTo(NodeBuildInfo.current()));

      operator.switchFeatureVersion("main", NEWEST);

      assertThat(cluster.settled("main", ShardView::featureVersion)).isEqualTo(NEWEST);
      assertThat(operator.hellos())
          .flatExtracting(PeerStatus::groups)
          .extracting(PeerStatus.Log::featureVersion)
          .containsOnly(NEWEST);
      assertThat(cluster.broken()).isEmpty();
    }
  }

  @Test
  void shouldNotSwitchWhileAMemberIsDown() {
    try (Cluster cluster = Cluster.stableOfSeats(root, 3, 1_000_000)) {
      cluster.stop(cluster.aFollowingVoter("main"));
      int leader = cluster.leader("main");
      try (ClusterSetup operator = new ClusterSetup(cluster.config(leader))) {
        assertThatExceptionOfType(PeerRejectedException.class)
            .isThrownBy(() -> operator.switchFeatureVersion("main", NEWEST))
            .withMessageContaining("does not respond")
            .withMessageContaining("nothing was switched");
      }
      assertThat(cluster.settled("main", ShardView::featureVersion)).isLessThan(NEWEST);
    }
  }

  @Test
  void shouldRejectSwitchToUnknownFeatureVersion() {
    try (Cluster cluster = Cluster.stableOfSeats(root, 1, 1_000_000);
        ClusterSetup operator = new ClusterSetup(cluster.config(0))) {
      assertThatExceptionOfType(PeerRejectedException.class)
          .isThrownBy(() -> operator.switchFeatureVersion("main", NEWEST + 1))
          .withMessageContaining("n1")
          .withMessageContaining("supports feature versions only up to " + NEWEST);
      assertThat(cluster.broken()).isEmpty();
    }
  }

  @Test
  void shouldReportTheFeatureVersionOfItsOwnBuild() {
    assertThat(new NodeBuildInfo("0.1.0", OLDER).supportsVersion(NEWEST)).isFalse();
    assertThat(NodeBuildInfo.current().featureVersion()).isEqualTo(NEWEST);
    assertThat(NodeBuildInfo.current().version()).isNotEqualTo("unknown").doesNotContain("$");
  }
}
