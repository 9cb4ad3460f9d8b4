package io.seatkeeper.server.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.seatkeeper.replication.NodeBuildInfo;
import io.seatkeeper.replication.ReplicaRole;
import io.seatkeeper.replication.cluster.PeerStatus;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CellVersionsTest {
  private static final NodeBuildInfo OLD = new NodeBuildInfo("1.0", 25);
  private static final NodeBuildInfo NEW = new NodeBuildInfo("1.1", 26);

  @Test
  void shouldRejectASwitchThatOneNodeOfAnotherCellDoesNotSupport() {
    assertThatThrownBy(() -> us(25, NEW, OLD).requireSupportFor(26))
        .hasMessageContaining("us does not support feature version 26");
  }

  @Test
  void shouldRejectASwitchWhileAMemberOfAnotherCellIsSilent() {
    assertThatThrownBy(() -> us(25, NEW).requireSupportFor(26)).hasMessageContaining("unknown");
    assertThatThrownBy(() -> us(25).requireSupportFor(26)).hasMessageContaining("unknown");
  }

  @Test
  void shouldAllowASwitchOnceAllCellsAreUpgraded() {
    assertThatNoException().isThrownBy(() -> us(25, NEW, NEW).requireSupportFor(26));
  }

  @Test
  void shouldAllowARollbackOnlyUntilAnotherCellHasSwitched() {
    assertThatNoException().isThrownBy(() -> us(25, NEW, NEW).requireAtMost(25));
    assertThatThrownBy(() -> us(26, NEW).requireAtMost(25)).hasMessageContaining("us is past");
  }

  @Test
  void shouldReportTheRemainingSteps() {
    assertThat(us(25, OLD, NEW).describe(NEW, 25).getLast()).endsWith("Upgrade it.");
    assertThat(us(25, NEW, NEW).describe(NEW, 26).getLast()).contains("--switch");
    assertThat(us(26, NEW, NEW).describe(NEW, 26).getLast()).endsWith("feature version 26.");
  }

  /** A cell of two members, of which those with a build respond. */
  private static CellVersions us(int version, NodeBuildInfo... builds) {
    List<PeerStatus.Peer> members =
        List.of(new PeerStatus.Peer("n0", "", true), new PeerStatus.Peer("n1", "", true));
    List<PeerStatus.Log> logs =
        List.of(new PeerStatus.Log("main", ReplicaRole.FOLLOWER, 1, 1, 0, 0, "", members, version));
    List<PeerStatus> nodes = new ArrayList<>();
    for (NodeBuildInfo build : builds) {
      String id = "n" + nodes.size();
      nodes.add(new PeerStatus(id, "c", 1, 1, id, "", "", true, false, 0, List.of(), logs, build));
    }
    return new CellVersions("eu", List.of(new CellVersions.Other("us", nodes)));
  }
}
