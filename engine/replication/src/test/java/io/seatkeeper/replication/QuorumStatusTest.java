package io.seatkeeper.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.QuorumStatus.Member;
import io.seatkeeper.replication.node.Node;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What each node says of who votes. */
@Timeout(90)
@Tag("integration")
final class QuorumStatusTest {
  @TempDir private Path root;

  @ParameterizedTest
  @CsvSource({"1, 0, 0", "2, 0, 0", "3, 0, 1", "3, 1, 0", "3, 2, 0", "5, 0, 2", "5, 1, 1"})
  void shouldCountHowManyMoreVotersCanBeLost(int voters, int missing, int left) {
    List<Member> members =
        IntStream.range(0, voters)
            .mapToObj(voter -> new Member("n" + voter, "id" + voter, "a:1", voter >= missing))
            .toList();

    assertThat(new QuorumStatus("main", true, members, List.of(), null).tolerableFailures())
        .isEqualTo(left);
  }

  @Test
  void shouldNameTheMissingVoterOnEveryNode() {
    try (Cluster cluster = Cluster.of(root, 4, 1)) {
      int lost = cluster.aFollowingVoter("main");
      String lostId = Cluster.id(cluster.node(lost));
      Nodes.await("nobody is missing", () -> votes(cluster.node(0)).tolerableFailures() == 1);

      cluster.kill(lost);

      for (int other = 0; other < 4; other++) {
        if (other != lost) {
          Node node = cluster.node(other);
          Nodes.await(
              "the loss is seen",
              () -> votes(node).hasLeader() && votes(node).tolerableFailures() == 0);
          assertThat(votes(node).missingVoters())
              .singleElement()
              .matches(member -> member.id().equals(lostId) && !member.name().isEmpty());
          assertThat(votes(node).voters()).hasSize(3);
        }
      }
      Node spare = cluster.node(3);
      assertThat(votes(spare).voteAwaited())
          .contains("a voter of main, is not responding")
          .contains("'seatkeeper admin replace'");
      assertThat(votes(cluster.node(cluster.leader("main"))).voteAwaited()).isNull();
    }
  }

  private static QuorumStatus votes(Node node) {
    return node.quorumStatuses().stream()
        .filter(votes -> votes.shard().equals("main"))
        .findFirst()
        .orElseThrow();
  }
}
