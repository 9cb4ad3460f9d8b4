package io.seatkeeper.server.cluster.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.QuorumStatus;
import io.seatkeeper.replication.QuorumStatus.Member;
import io.seatkeeper.replication.placement.FaultTolerance;
import io.seatkeeper.server.cluster.status.ClusterResponses.Check;
import io.seatkeeper.server.cluster.status.ClusterResponses.ClusterNode;
import io.seatkeeper.server.cluster.status.ClusterResponses.Severity;
import io.seatkeeper.server.cluster.status.ClusterState.NodeReplicas;
import io.seatkeeper.server.cluster.status.NodeReport.ReplicaReport;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What is found wrong with a cluster of three, and that nothing is while nothing is. */
class ClusterHealthChecksTest {
  private static final long ROOM = 50L << 30;

  private final List<NodeReplicas> nodes =
      new ArrayList<>(
          List.of(
              known(node("n1", true, true, ROOM), copy("leader", 5_000, "a")),
              known(node("n2", true, true, ROOM), copy("follower", 5_000, "a")),
              known(node("n3", true, true, ROOM), copy("follower", 4_990, "b"))));

  private List<QuorumStatus> votes = List.of(votes("n1", "n2", "n3"));

  /** The first shard's, by the names of those that vote and are heard; the others are gone. */
  private static QuorumStatus votes(String... heard) {
    List<Member> voters =
        Stream.of("n1", "n2", "n3")
            .map(name -> new Member(name, name, "a:1", List.of(heard).contains(name)))
            .toList();
    return new QuorumStatus("s1", true, voters, List.of(), null);
  }

  private static NodeReplicas known(ClusterNode node, ReplicaReport replica) {
    return new NodeReplicas(node, List.of(replica));
  }

  private static ClusterNode node(String name, boolean alive, boolean ready, long freeBytes) {
    return node(name, alive, ready, false, true, freeBytes);
  }

  private static ClusterNode node(
      String name, boolean alive, boolean ready, boolean draining, boolean trusted, long free) {
    return new ClusterNode(
        name,
        name,
        "local",
        null,
        "127.0.0.1:1",
        true,
        false,
        alive,
        alive ? 0 : 42_000,
        ready,
        draining,
        List.of(),
        List.of(),
        "1",
        1,
        1L,
        trusted,
        free,
        100L << 30,
        0,
        ready ? null : "It waits for a vote.");
  }

  private static ReplicaReport copy(String role, long index, String hash, String... fenced) {
    return new ReplicaReport(
        "s1",
        role,
        3,
        index,
        hash,
        "",
        true,
        true,
        1,
        index,
        index,
        0L,
        null,
        0,
        0L,
        0,
        fenced.length,
        List.of(fenced));
  }

  private List<Check> checks() {
    NodeReport own =
        new NodeReport("1", 1, 1L, true, false, true, 1L, 1L, 0, nodes.getFirst().replicas(), null);
    ShardReplicaListing table = ShardReplicaListing.of(nodes, own, votes);
    return new ClusterHealthChecks(
            nodes.stream().map(NodeReplicas::node).toList(), table.shards(), nodes)
        .runAll(FaultTolerance.NONE);
  }

  private void assertFound(String check, Severity severity, String subject, String words) {
    assertThat(checks())
        .singleElement()
        .satisfies(finding -> {
          assertThat(finding.check()).isEqualTo(check);
          assertThat(finding.severity()).isEqualTo(severity);
          assertThat(finding.subject()).isEqualTo(subject);
          assertThat(finding.summary()).contains(words);
        });
  }

  @Test
  void shouldFindNothingInAHealthyCluster() {
    assertThat(checks()).isEmpty();
  }

  @Test
  void shouldFindAShardWithoutALeader() {
    nodes.set(0, known(nodes.getFirst().node(), copy("candidate", 5_000, "a")));

    assertFound("no-leader", Severity.CRITICAL, "s1", "There is no leader for s1");
  }

  @Test
  void shouldIgnoreTheReportOfALeaderThatIsGone() {
    nodes.set(0, known(node("n1", false, false, ROOM), copy("leader", 5_000, "a")));

    assertThat(checks()).extracting(Check::check).containsExactly("no-leader", "member-silent");
  }

  @Test
  void shouldFindAShardThatTheNextLossStops() {
    votes = List.of(votes("n1", "n2"));

    assertFound(
        "no-loss-left",
        Severity.CRITICAL,
        "n3",
        "One more node failure will stop s1: voter n3 is not responding");
  }

  @Test
  void shouldFindNothingWhereTwoNodesWereFoundedOnPurpose() {
    List<Member> two = List.of(new Member("n1", "n1", "", true), new Member("n2", "n2", "", true));
    votes = List.of(new QuorumStatus("s1", true, two, List.of(), null));

    assertThat(checks()).isEmpty();
  }

  @Test
  void shouldFindAReplicaThatLagsFarBehind() {
    nodes.set(2, known(nodes.getLast().node(), copy("follower", 3_999, "b")));

    assertFound("replica-lags", Severity.WARNING, "n3", "n3 is 1,001 entries behind on s1");
  }

  @Test
  void shouldFindReplicasThatDifferAtTheSameEntry() {
    nodes.set(1, known(nodes.get(1).node(), copy("follower", 5_000, "c")));

    assertFound("state-differs", Severity.CRITICAL, "s1", "n1 and n2 have diverging states of s1");
  }

  @Test
  void shouldFindAnUnreachableMember() {
    nodes.set(2, known(node("n3", false, false, ROOM), copy("follower", 4_990, "b")));

    assertFound("member-silent", Severity.WARNING, "n3", "not responded for 42 s");
  }

  @Test
  void shouldFindANodeThatIsNotReadyUnlessItIsDraining() {
    nodes.set(1, known(node("n2", true, false, true, true, ROOM), copy("follower", 5_000, "a")));
    nodes.set(2, known(node("n3", true, false, ROOM), copy("follower", 4_990, "b")));

    assertFound("node-not-ready", Severity.WARNING, "n3", "n3 is not ready. It waits for a vote.");
  }

  @Test
  void shouldFindAClockThatIsNotTrusted() {
    nodes.set(2, known(node("n3", true, true, false, false, ROOM), copy("follower", 4_990, "b")));

    assertFound("clock-not-trusted", Severity.WARNING, "n3", "wall clock");
  }

  @Test
  void shouldFindADiskThatIsNearlyFull() {
    nodes.set(2, known(node("n3", true, true, 4L << 30), copy("follower", 4_990, "b")));
    assertFound("disk-nearly-full", Severity.WARNING, "n3", "4,096 MiB of 102,400 MiB");

    nodes.set(2, known(node("n3", true, true, 255L << 20), copy("follower", 4_990, "b")));
    assertFound("disk-nearly-full", Severity.CRITICAL, "n3", "255 MiB");
  }

  @Test
  void shouldFindAnEventThatHasStoppedItselfOnce() {
    nodes.set(0, known(nodes.getFirst().node(), copy("leader", 5_000, "a", "opera")));
    nodes.set(1, known(nodes.get(1).node(), copy("follower", 5_000, "a", "opera")));

    assertFound("event-fenced", Severity.CRITICAL, "opera", "Event opera on s1");
  }

  @Test
  void shouldFindNothingForANodeThatReportsNoReplicas() {
    nodes.set(2, new NodeReplicas(nodes.getLast().node(), List.of()));

    assertThat(checks()).isEmpty();
  }
}
