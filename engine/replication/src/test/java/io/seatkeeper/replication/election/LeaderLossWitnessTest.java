package io.seatkeeper.replication.election;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.peer.PeerReader;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Who asks for votes when the leader's process is gone. */
class LeaderLossWitnessTest {
  @Test
  void shouldChooseOneOfEqualCandidates() {
    assertThat(chosen(3, voter("a", 2, 7), voter("b", 2, 7))).containsExactly("b");
  }

  @Test
  void shouldChooseTheCandidateWithTheLongerLog() {
    assertThat(chosen(3, voter("a", 2, 8), voter("b", 2, 7))).containsExactly("a");
  }

  @Test
  void shouldCompareTheTermBeforeTheIndex() {
    assertThat(chosen(3, voter("a", 3, 5), voter("b", 2, 7))).containsExactly("a");
  }

  @Test
  void shouldChooseTheHigherPriorityWhereLogsAreEqual() {
    assertThat(chosen(3, new LeaderLossWitness("a", 2, 7, 1, true), voter("b", 2, 7)))
        .containsExactly("a");
  }

  @Test
  void shouldChooseNobodyWithoutAMajority() {
    assertThat(chosen(3, voter("a", 2, 7))).isEmpty();
    assertThat(chosen(5, voter("a", 2, 7), voter("b", 2, 7))).isEmpty();
  }

  @Test
  void shouldSkipIneligibleCandidates() {
    assertThat(chosen(3, voter("a", 2, 7), new LeaderLossWitness("b", 2, 7, 0, false)))
        .containsExactly("a");
  }

  @Test
  void shouldNotCountOnTheVoteOfAPeerWithALongerLog() {
    assertThat(chosen(3, voter("a", 2, 7), new LeaderLossWitness("b", 2, 8, 0, false))).isEmpty();
  }

  @Test
  void shouldRoundTripItsEncoding() {
    LeaderLossWitness written = new LeaderLossWitness("a", 2, 7, 1, true);

    assertThat(LeaderLossWitness.decode(new PeerReader(written.toBytes()))).isEqualTo(written);
  }

  private static LeaderLossWitness voter(String node, long term, long index) {
    return new LeaderLossWitness(node, term, index, 0, true);
  }

  private static List<String> chosen(int voters, LeaderLossWitness... all) {
    return Stream.of(all)
        .filter(
            one -> one.isBestCandidate(Stream.of(all).filter(o -> !o.equals(one)).toList(), voters))
        .map(LeaderLossWitness::node)
        .toList();
  }
}
