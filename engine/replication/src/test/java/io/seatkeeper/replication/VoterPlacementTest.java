package io.seatkeeper.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.replication.cluster.ClusterAdminClient;
import io.seatkeeper.replication.cluster.ClusterParticipant;
import io.seatkeeper.replication.cluster.ClusterSetup;
import io.seatkeeper.replication.cluster.MembershipStep;
import io.seatkeeper.replication.cluster.PeerStatus;
import io.seatkeeper.replication.node.Node;
import io.seatkeeper.replication.placement.FailureDomain;
import io.seatkeeper.replication.placement.FaultTolerance;
import io.seatkeeper.replication.placement.Locality;
import io.seatkeeper.replication.placement.PlacementStep;
import io.seatkeeper.replication.time.AdjustableTime;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The planner's steps, on running nodes. */
@Timeout(240)
@Execution(ExecutionMode.CONCURRENT)
@Tag("integration")
final class VoterPlacementTest {
  private final AdjustableTime time = new AdjustableTime();
  private final Set<String> sold = new TreeSet<>();

  @TempDir private Path root;

  private Cluster inRegions(int shards, String... regions) {
    return new Cluster(root, regions.length, shards)
        .withTime(time)
        .shaped((node, usual) -> usual.standing(new Locality(regions[node], ""), true));
  }

  private static ClusterParticipant participant(Node node) {
    return node.cluster().orElseThrow();
  }

  private void sell(Node node) {
    String order = "o" + sold.size();
    node.shards().forEach(shard -> Nodes.sell(shard, order));
    sold.add(order);
  }

  private static void moveVote(Cluster cluster, String log, int from, int to) {
    PlacementStep step =
        new PlacementStep.MoveVoter(
            log, Cluster.id(cluster.node(from)), Cluster.id(cluster.node(to)));
    ClusterAdminClient admin = participant(cluster.node(cluster.leader(log))).adminClient();
    admin.executeStep(step);
  }

  /** Waits until a log is idle, and its leader has heard that every node is open. */
  private static void awaitKnown(Cluster cluster, String log, int nodes) {
    cluster.last(log);
    ClusterAdminClient admin = participant(cluster.node(cluster.leader(log))).adminClient();
    Nodes.await(
        "all are open",
        () -> admin.reachableNodes().stream().filter(PeerStatus::isAvailable).count() == nodes);
  }

  @Test
  void shouldSpreadVotersUntilAnyRegionMayBeLost() {
    try (Cluster cluster = inRegions(2, "a", "a", "b", "c").begun()) {
      Node last = cluster.node(3);
      Nodes.await(
          "it reports the risk",
          () ->
              participant(last)
                  .faultTolerance()
                  .equals(new FaultTolerance(FailureDomain.NODE, FailureDomain.REGION)));

      Nodes.await(
          "it survives any region",
          () -> {
            sell(last);
            time.advance(Duration.ofMillis(200));
            return participant(last).faultTolerance().current() == FailureDomain.REGION;
          });
      last.shards().forEach(shard -> cluster.last(shard.name()));
      cluster.kill(0);
      cluster.kill(1);
      sell(last);

      for (Shard shard : last.shards()) {
        assertThat(cluster.settled(shard.name())).containsOnlyKeys(sold);
      }
      assertThat(cluster.broken()).isEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource({"0,CHANGED", "1,ASKED", "1,CHANGED", "2,ASKED"})
  void shouldElectALeaderIfTheOldOneIsLostDuringAMove(int change, MembershipStep step)
      throws IOException {
    try (Cluster cluster = Cluster.of(root, 4, 1)) {
      // Ratis starts it as a listener, which grants no votes.
      cluster.revive(3);
      awaitKnown(cluster, "main", 4);
      int from = cluster.aFollowingVoter("main");
      CompletableFuture<Integer> lost = cluster.loseAt("main", change, step);

      assertThatThrownBy(() -> moveVote(cluster, "main", from, 3))
          .hasMessageContaining("the leader is lost");
      cluster.stop(Nodes.get(lost));
      Nodes.sell(cluster.node(from).shard(), "after");

      assertThat(cluster.settled("main")).containsOnlyKeys("after");
      assertThat(cluster.node(3).member("main").division().getInfo().isListener()).isFalse();
      assertThat(cluster.broken()).isEmpty();
    }
  }

  @Test
  void shouldKeepThreeVotersWhenAReplacementHasAVoteAlready() {
    try (Cluster cluster = Cluster.stableOfSeats(root, 4, 1000);
        ClusterSetup operator = new ClusterSetup(cluster.config(0))) {
      Hall.putOnSale(cluster.node(0), 10);
      Nodes.submit(
          cluster.node(0),
          Request.unkeyed(new SwitchFeatureVersion(NodeBuildInfo.MINIMUM_VERSION)));

      awaitKnown(cluster, "main", 4);
      moveVote(cluster, "main", 1, 3);
      Nodes.await(
          "the replacement has joined the personal data log too",
          () ->
              operator.hellos().stream()
                      .flatMap(node -> node.groups().stream())
                      .filter(log -> log.group().equals("people") && log.peers().size() == 4)
                      .count()
                  == 4);
      cluster.stop(2);

      operator.removeNode("n3", "n4");

      assertThat(Cluster.voters(cluster.node(0), "main"))
          .containsExactlyInAnyOrderElementsOf(
              Stream.of(0, 1, 3).map(cluster::node).map(Cluster::id).toList());
    }
  }

  @Test
  void shouldStayReadyWhenALogThatItOnlyFollowsLosesAVoter() {
    try (Cluster cluster = Cluster.stableOf(root, 4, 2)) {
      awaitKnown(cluster, "s1", 4);
      moveVote(cluster, "s1", 1, 3);

      cluster.stop(2);
      Nodes.await(
          "it is missed",
          () -> !cluster.node(3).quorumStatuses().getFirst().missingVoters().isEmpty());

      assertThat(cluster.node(3).quorumStatuses())
          .extracting(QuorumStatus::voteAwaited)
          .containsOnlyNulls();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"main", "s2"})
  void shouldStartWithTheLogsThatHaveALeader(String leaderless) {
    try (Cluster cluster =
        new Cluster(root, 5, 2)
            .shaped((_, usual) -> usual.withElectionTimeouts(700, 1500))
            .begun()) {
      for (int to : List.of(3, 4)) {
        awaitKnown(cluster, leaderless, 5);
        moveVote(cluster, leaderless, to - 2, to);
      }
      sell(cluster.node(0));
      cluster.settled(leaderless);
      List.of(1, 3, 4).forEach(cluster::kill);
      Nodes.await("it has no leader", () -> !cluster.node(0).shard(leaderless).isLedHere());

      Node started = cluster.start(1);

      Nodes.sell(started.shard("s1"), "meanwhile");
      assertThat(started.shard(leaderless).hasCaughtUp()).isFalse();
      assertThat(started.shard(leaderless).<Map<String, Long>>read(LedgerView::orders))
          .containsOnlyKeys(sold);
      cluster.start(3);
      sell(started);
      assertThat(cluster.settled(leaderless)).containsOnlyKeys(sold);
      assertThat(cluster.broken()).isEmpty();
    }
  }
}
