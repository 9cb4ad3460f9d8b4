package io.seatkeeper.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.NodeBuildInfo;
import io.seatkeeper.replication.ReplicaRole;
import io.seatkeeper.replication.cluster.PeerStatus;
import io.seatkeeper.server.cluster.status.ClusterResponses.Cluster;
import io.seatkeeper.server.cluster.status.ClusterResponses.ClusterNode;
import io.seatkeeper.server.cluster.status.ClusterResponses.ClusterReplica;
import io.seatkeeper.server.cluster.status.ClusterResponses.ClusterShard;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** What an operator reads of three nodes, of which one may not answer. */
class ClusterStatusTableFormatterTest {
  private static final List<PeerStatus.Peer> THREE = peers("n1", "n2", "n3");

  private static List<PeerStatus.Peer> peers(String... voters) {
    return Arrays.stream(voters).map(name -> new PeerStatus.Peer(name, name + ":1", true)).toList();
  }

  private static PeerStatus node(
      String name, ReplicaRole role, String leader, List<PeerStatus.Peer> peers) {
    PeerStatus.Log log = new PeerStatus.Log("main", role, 5, 88, 0xabcL, 0, leader, peers, 1);
    return hello(name, List.of(log));
  }

  private static PeerStatus hello(String name, List<PeerStatus.Log> logs) {
    return new PeerStatus(
        name,
        "c",
        0,
        1,
        name,
        "local",
        name + ":1",
        true,
        false,
        0,
        List.of(),
        logs,
        NodeBuildInfo.current());
  }

  /** What the others know of a node that they heard last so long ago. */
  private static Cluster knowing(String name, boolean alive, long silentMillis) {
    ClusterNode node =
        new ClusterNode(
            name,
            name,
            "local",
            null,
            name + ":1",
            true,
            false,
            alive,
            silentMillis,
            false,
            false,
            List.of(),
            List.of(),
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            null);
    ClusterReplica copy =
        new ClusterReplica(
            name,
            alive,
            "leader",
            4,
            80,
            "00000000000000aa",
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            null);
    ClusterShard shard = new ClusterShard("main", null, List.of(copy), null, List.of());
    return new Cluster("n1", false, "", List.of(node), List.of(shard), List.of(), null, null);
  }

  private static ObservedCluster seen(@Nullable Cluster known, PeerStatus... nodes) {
    return new ObservedCluster(List.of(nodes), known);
  }

  private static Stream<String> rows(List<String> lines, String node) {
    return lines.stream().filter(line -> line.contains(" " + node + " ") || line.startsWith(node));
  }

  @Test
  void shouldShowALeaderThatIsTooBusyToRespond() {
    ObservedCluster cluster =
        seen(
            knowing("n3", true, 900),
            node("n1", ReplicaRole.FOLLOWER, "n3", THREE),
            node("n2", ReplicaRole.FOLLOWER, "n3", THREE));

    assertThat(rows(ClusterStatusTableFormatter.formatShards(cluster), "n3"))
        .singleElement()
        .asString()
        .matches("main +n3 +leader +4 +80 +00000000000000aa is busy: it answers other nodes only");
  }

  @Test
  void shouldNotShowALostNodeAsTheLeader() {
    ObservedCluster cluster =
        seen(
            knowing("n3", false, 42_000),
            node("n1", ReplicaRole.LEADER, "n1", THREE),
            node("n2", ReplicaRole.FOLLOWER, "n1", THREE));

    assertThat(rows(ClusterStatusTableFormatter.formatShards(cluster), "n3"))
        .singleElement()
        .asString()
        .matches("main +n3 +away +4 +80 +00000000000000aa silent for 42 s");
    assertThat(ClusterStatusTableFormatter.formatMembers(cluster))
        .anyMatch(line -> line.matches("n3 +local +n3:1 +yes .* n3 silent for 42 s"))
        .endsWith("main: STOPS WITH THE NEXT LOSS: 2 of 3 voters answer.");
  }

  @Test
  void shouldShowVotersAndFaultTolerancePerLog() {
    List<PeerStatus.Peer> members =
        Stream.concat(THREE.stream(), Stream.of(new PeerStatus.Peer("n4", "n4:1", false))).toList();
    ObservedCluster cluster =
        seen(
            null,
            node("n4", ReplicaRole.LISTENER, "n1", peers("n4")),
            node("n1", ReplicaRole.LEADER, "n1", members),
            node("n2", ReplicaRole.FOLLOWER, "n1", members),
            node("n3", ReplicaRole.FOLLOWER, "n1", members));

    List<String> lines = ClusterStatusTableFormatter.formatMembers(cluster);

    assertThat(lines).anyMatch(line -> line.matches("n1 +local +n1:1 +yes .*"));
    assertThat(lines).anyMatch(line -> line.matches("n4 +local +n4:1 +no .*"));
    assertThat(lines).endsWith("main: sells on when one voter is lost.");
  }

  @Test
  void shouldExplainThatTwoVotersSurviveNoLoss() {
    List<PeerStatus.Peer> two = peers("n1", "n2");
    ObservedCluster cluster =
        seen(
            null,
            node("n1", ReplicaRole.LEADER, "n1", two),
            node("n2", ReplicaRole.FOLLOWER, "n1", two));

    assertThat(ClusterStatusTableFormatter.formatMembers(cluster))
        .endsWith("main: stops when a voter is lost. Three voters survive that.");
  }

  @Test
  void shouldShowTheLogsEvenIfAStartingNodeRespondsFirst() {
    ObservedCluster cluster =
        seen(
            null,
            hello("n2", List.of()),
            node("n1", ReplicaRole.LEADER, "n1", THREE),
            node("n3", ReplicaRole.FOLLOWER, "n1", THREE));

    assertThat(ClusterStatusTableFormatter.formatShards(cluster))
        .anyMatch(line -> line.matches("main +n1 +leader +5 +88 +0000000000000abc"))
        .anyMatch(line -> line.matches("- +n2 +starting .*"));
  }
}
