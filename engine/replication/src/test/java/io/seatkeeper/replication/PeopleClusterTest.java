package io.seatkeeper.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.version.VersionedFeature;
import io.seatkeeper.replication.cluster.ClusterSetup;
import io.seatkeeper.replication.node.Node;
import io.seatkeeper.replication.personaldata.PersonalDataLimits;
import io.seatkeeper.replication.personaldata.PersonalDataView;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** How a cluster comes to keep personal data, and goes on doing so. */
@Timeout(180)
@Order(1)
@Tag("integration")
final class PeopleClusterTest {
  private static final int OLD_FEATURE_VERSION = VersionedFeature.PERSONAL_DATA.sinceVersion() - 1;

  @TempDir private Path root;

  @Test
  void shouldStoreNothingBeforeEveryBuildSupportsTheLog() {
    try (Cluster cluster = Cluster.forgetting(root, 3, 3_600_000).stable().begun()) {
      Node leader = cluster.node(cluster.leader("main"));
      Hall.putOnSale(leader, 2);
      switchTo(leader, OLD_FEATURE_VERSION);
      assertThat(leader.personalData().isOpen()).isFalse();
      assertThat(Nodes.files(root, ".*").toString()).doesNotContain(logOf(leader));

      switchTo(leader, VersionedFeature.PERSONAL_DATA.sinceVersion());

      for (int node = 0; node < 3; node++) {
        Nodes.await("people are kept", cluster.node(node).personalData()::isOpen);
      }
      assertThat(Cluster.voters(cluster.node(0), "people")).hasSize(3);
      assertThat(cluster.broken()).isEmpty();
    }
  }

  @Test
  void shouldGiveTheRecordsToANodeThatJoinsLater() {
    try (Cluster cluster = Cluster.forgetting(root, 2, 3_600_000).stable()) {
      Node first = cluster.found();
      Hall.putOnSale(first, 2);
      switchTo(first, VersionedFeature.PERSONAL_DATA.sinceVersion());
      People.store(first, "Ada");

      Node second = cluster.join(1);

      Nodes.await("people are kept", second.personalData()::isOpen);
      assertThat(People.read(second)).isEqualTo("Ada");
      People.store(second, "Ada L.");
      Nodes.await("both know it", () -> "Ada L.".equals(People.read(first)));
      assertThat(cluster.broken()).isEmpty();
    }
  }

  @Test
  void shouldKeepRecordsWhileTwoMachinesAreReplaced() throws IOException {
    try (Cluster cluster = Cluster.forgetting(root, 3, 3_600_000).begun()) {
      Node first = cluster.node(0);
      Hall.putOnSale(first, 2);
      switchTo(first, VersionedFeature.PERSONAL_DATA.sinceVersion());
      People.store(first, "Ada");
      for (int replaced : new int[] {2, 0}) {
        Nodes.await("the others keep people, too", cluster.node(1).personalData()::isOpen);
        Nodes.awaitVotes(cluster.node(1), "n" + (replaced + 1) + " is next");
        cluster.kill(replaced);
        cluster.emptyDirectory(replaced);

        Node successor = cluster.join(replaced);

        Nodes.awaitVotes(successor, "it has replaced another");
      }
      assertThat(People.read(cluster.node(0))).isEqualTo("Ada");
      assertThat(cluster.broken()).isEmpty();
    }
  }

  @Test
  void shouldContinueFromABackup() throws IOException {
    Path backup = root.resolve("backup");
    try (Cluster cluster = Cluster.forgetting(root.resolve("old"), 1, 3_600_000)) {
      Node node = cluster.found();
      Hall.putOnSale(node, 2);
      switchTo(node, VersionedFeature.PERSONAL_DATA.sinceVersion());
      People.store(node, "Ada");
      try (ClusterSetup setup = new ClusterSetup(cluster.config(0))) {
        setup.backup(backup);
      }
    }
    try (Cluster restored = Cluster.restored(root.resolve("new"), 2, backup)) {
      Nodes.await("people are kept", restored.node(0).personalData()::isOpen);
      assertThat(People.read(restored.node(0))).isEqualTo("Ada");
      Node second = restored.join(1);
      Nodes.await("people are kept", second.personalData()::isOpen);
      assertThat(People.read(second)).isEqualTo("Ada");
      assertThat(restored.broken()).isEmpty();
    }
  }

  @Test
  void shouldSetTheLimitsOnEveryNodeAfterTheSwitch() {
    try (Cluster cluster = Cluster.forgetting(root, 2, 3_600_000).stable()) {
      Node first = cluster.found();
      Hall.putOnSale(first, 2);
      int version = VersionedFeature.PERSONAL_DATA_LIMITS.sinceVersion();
      switchTo(first, version - 1);
      People.store(first, "Ada");
      Node second = cluster.join(1);
      assertThat(limitsOf(second)).isEqualTo(PersonalDataLimits.forHeap(0));

      switchTo(first, version);

      PersonalDataLimits expected = PersonalDataLimits.forHeap(Runtime.getRuntime().maxMemory());
      Nodes.await("the limits follow the heap", () -> limitsOf(second).equals(expected));
      assertThat(cluster.broken()).isEmpty();
    }
  }

  private static PersonalDataLimits limitsOf(Node node) {
    Nodes.await("people are kept", node.personalData()::isOpen);
    return node.personalData().read(PersonalDataView::limits);
  }

  private static String logOf(Node node) {
    return node.identity().groupId("people").toString();
  }

  private static void switchTo(Node node, int featureVersion) {
    Nodes.submit(node, Request.unkeyed(new SwitchFeatureVersion(featureVersion)));
  }
}
