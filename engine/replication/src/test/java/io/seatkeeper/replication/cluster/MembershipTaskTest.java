package io.seatkeeper.replication.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.NodeBuildInfo;
import io.seatkeeper.replication.storage.NodeIdentity;
import java.util.List;
import org.junit.jupiter.api.Test;

final class MembershipTaskTest {
  private final NodeIdentity own = NodeIdentity.founder(1);
  private final NodeIdentity restored = NodeIdentity.founder(1);

  @Test
  void shouldCountOnlyNodesOfTheSameCluster() {
    assertThat(MembershipTask.describeResponders(own, List.of(from(restored), from(own))))
        .isEqualTo("1 other nodes respond");
  }

  @Test
  void shouldReportThatAllRespondingNodesBelongToAnotherCluster() {
    assertThat(MembershipTask.describeResponders(own, List.of(from(restored))))
        .startsWith("the nodes that respond belong to another cluster")
        .contains("'seatkeeper admin join'");
  }

  private static PeerStatus from(NodeIdentity identity) {
    return new PeerStatus(
        identity.node().toString(),
        identity.cluster().toString(),
        identity.incarnation(),
        1,
        "n2",
        "local",
        "a:1",
        true,
        false,
        1,
        List.of(),
        List.of(),
        NodeBuildInfo.current());
  }
}
