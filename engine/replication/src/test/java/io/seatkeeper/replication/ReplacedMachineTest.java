package io.seatkeeper.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.cluster.MembershipStep;
import io.seatkeeper.replication.node.Node;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Machines of a cluster with the usual settings are replaced: they come back empty. */
@Timeout(300)
@Order(1)
@Execution(ExecutionMode.CONCURRENT)
@Tag("integration")
final class ReplacedMachineTest {
  @TempDir private Path root;

  @Test
  void shouldKeepSellingWhileAllMachinesAreReplacedInTurn() throws Exception {
    try (Cluster cluster = Cluster.of(root, 3, 2)) {
      Set<String> sold = new TreeSet<>();
      for (int replaced : new int[] {2, 1, 0}) {
        String order = "before n" + (replaced + 1);
        Nodes.sell(cluster.node(replaced).shard("s1"), order);
        sold.add(order);

        cluster.kill(replaced);
        cluster.emptyDirectory(replaced);
        Node successor = cluster.join(replaced);

        Nodes.awaitVotes(successor, "it has replaced another");
      }
      assertThat(cluster.settled("s1")).containsOnlyKeys(sold);
      assertThat(cluster.broken()).isEmpty();
    }
  }

  /** The leader's changes of members for a new node: it is taken in, let go, and gets the vote. */
  private record Loss(int changes, MembershipStep step) {}

  @Test
  void shouldGetTheVoteThoughTheLeaderIsLostAtEveryStep() throws Exception {
    try (Cluster cluster = Cluster.of(root, 3, 1)) {
      Set<String> sold = new TreeSet<>();
      for (Loss loss :
          List.of(
              new Loss(0, MembershipStep.CHANGED),
              new Loss(1, MembershipStep.ASKED),
              new Loss(1, MembershipStep.CHANGED),
              new Loss(2, MembershipStep.ASKED),
              new Loss(2, MembershipStep.CHANGED))) {
        int replaced = cluster.aFollowingVoter("main");
        sell(cluster.node(replaced), "before " + loss, sold);
        CompletableFuture<Integer> leader = cluster.loseAt("main", loss.changes(), loss.step());

        cluster.kill(replaced);
        cluster.emptyDirectory(replaced);
        CompletableFuture<Node> joining =
            CompletableFuture.supplyAsync(() -> cluster.join(replaced), Thread::startVirtualThread);
        Node revived = cluster.revive(Nodes.get(leader));
        Node successor = Nodes.get(joining);

        Nodes.awaitVotes(successor, loss.toString());
        sell(revived, "after " + loss, sold);
      }
      assertThat(cluster.settled("main")).containsOnlyKeys(sold);
      assertThat(cluster.broken()).isEmpty();
    }
  }

  @Test
  void shouldRecogniseAReplacedMachineByItsNameAtAnotherAddress() throws Exception {
    try (Cluster cluster = Cluster.of(root, 3, 1)) {
      Set<String> sold = new TreeSet<>();
      int replaced = cluster.aFollowingVoter("main");
      sell(cluster.node(replaced), "before", sold);
      cluster.kill(replaced);
      cluster.emptyDirectory(replaced);
      // Who leads next has never heard the lost one in this process.
      for (int node = 0; node < 3; node++) {
        if (node != replaced) {
          cluster.stop(node);
        }
      }
      cluster.startTogether(IntStream.range(0, 3).filter(node -> node != replaced).toArray());
      cluster.move(replaced);

      Node successor = cluster.join(replaced);

      Nodes.awaitVotes(successor, "it has replaced another");
      sell(successor, "after", sold);
      assertThat(cluster.settled("main")).containsOnlyKeys(sold);
      assertThat(cluster.broken()).isEmpty();
    }
  }

  private static void sell(Node node, String order, Set<String> sold) {
    Nodes.sell(node.shard(), order);
    sold.add(order);
  }
}
