package io.seatkeeper.replication;

import static io.seatkeeper.replication.TimeJumps.MONTH;
import static io.seatkeeper.replication.TimeJumps.isFree;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.cluster.ClusterParticipant;
import io.seatkeeper.replication.node.Node;
import io.seatkeeper.replication.time.AdjustableTime;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three voters and a spare node share one time source, which is advanced by a month. */
@Tag("integration")
@Timeout(180)
final class ClusterTimeJumpTest {
  private final AdjustableTime time = new AdjustableTime();

  @TempDir private Path root;

  @ParameterizedTest
  @ValueSource(ints = {1, 30})
  void shouldExpireHoldsAndKeepItsLeaderAndVoters(int steps) {
    try (Cluster cluster =
        Cluster.sellingSeats(root, 4, 1, 1_000).stable().withTime(time).begun()) {
      List<Node> nodes = IntStream.range(0, 4).mapToObj(cluster::node).toList();
      Node leader = cluster.node(cluster.leader("main"));
      int event = Hall.putOnSale(leader, 8);
      TimeJumps.hold(cluster.node(cluster.aFollowingVoter("main")), event, 0);
      cluster.last("main");
      long term = leader.replicaStatuses().getFirst().term();
      Set<String> voters = Cluster.voters(leader, "main");

      for (int step = 0; step < steps; step++) {
        TimeJumps.advance(time, MONTH.dividedBy(steps), nodes);
      }

      for (int seat = 0; seat < nodes.size(); seat++) {
        Node node = nodes.get(seat);
        ClusterParticipant participant = node.cluster().orElseThrow();
        assertThat(node.shard().status().ready()).isTrue();
        assertThat(participant.isClockTrusted()).isTrue();
        assertThat(participant.hello().diskTrusted()).isTrue();
        assertThat(Duration.ofMillis(node.shard().logMillis()).toDays()).isEqualTo(30);
        if (seat == 0) {
          Nodes.await("the hold has expired", () -> isFree(node, event, 0));
        }
        Sale.sell(node, event, seat, seat + 1);
        assertThat(isFree(node, event, seat)).isFalse();
      }
      cluster.settled("main", ShardView::stateHash);
      assertThat(leader.shard().status().leader()).isTrue();
      assertThat(leader.replicaStatuses().getFirst().term()).isEqualTo(term);
      assertThat(Cluster.voters(leader, "main")).hasSize(3).isEqualTo(voters);
      assertThat(cluster.broken()).isEmpty();
    }
  }
}
