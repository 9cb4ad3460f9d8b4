package io.seatkeeper.replication.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.apache.ratis.protocol.RaftPeer;
import org.junit.jupiter.api.Test;

final class SilentVoterTest {
  private static final long REPAIR_AFTER_MILLIS = 60_000;

  @Test
  void shouldReplaceAVoterThatIsSilentInBothDirections() {
    List<SilentVoter> others = List.of(voter("a", 10, 10), voter("b", 60_001, 60_001));

    assertThat(SilentVoter.findLost(others, REPAIR_AFTER_MILLIS)).contains(peer("b"));
  }

  @Test
  void shouldKeepAVoterThatIsReachableInOneDirection() {
    List<SilentVoter> others =
        List.of(voter("a", 10, 10), voter("b", 90_000, 10), voter("c", 10, 90_000));

    assertThat(SilentVoter.findLost(others, REPAIR_AFTER_MILLIS)).isEmpty();
  }

  @Test
  void shouldWaitForTheConfiguredTime() {
    List<SilentVoter> others = List.of(voter("a", 10, 10), voter("b", 60_000, 90_000));

    assertThat(SilentVoter.findLost(others, REPAIR_AFTER_MILLIS)).isEmpty();
  }

  @Test
  void shouldReplaceTheLongestSilentVoter() {
    List<SilentVoter> others =
        List.of(
            voter("a", 10, 10),
            voter("b", 10, 10),
            voter("c", 61_000, 61_000),
            voter("d", 62_000, 62_000));

    assertThat(SilentVoter.findLost(others, REPAIR_AFTER_MILLIS)).contains(peer("d"));
  }

  @Test
  void shouldReplaceNobodyWhileTheLeaderReachesNoMajority() {
    List<SilentVoter> others = List.of(voter("a", 5_000, 5_000), voter("b", 90_000, 90_000));

    assertThat(SilentVoter.findLost(others, REPAIR_AFTER_MILLIS)).isEmpty();
  }

  @Test
  void shouldDetectTheSuccessorOfASilentVoter() {
    List<SilentVoter> others = List.of(voter("a", 10, 10), voter("b", 4_000, 4_000));

    assertThat(SilentVoter.findReplacedBy(others, peer("x", "b"), "other")).contains(peer("b"));
    assertThat(SilentVoter.findReplacedBy(others, peer("x", "x"), "n-b")).contains(peer("b"));
    assertThat(SilentVoter.findReplacedBy(others, peer("x", "x"), "other")).isEmpty();
  }

  @Test
  void shouldLeaveTheVoteToALiveNodeOfTheSameName() {
    List<SilentVoter> others = List.of(voter("a", 10, 10), voter("b", 90_000, 10));

    assertThat(SilentVoter.findReplacedBy(others, peer("x", "b"), "n-b")).isEmpty();
  }

  private static SilentVoter voter(String id, long heardMillis, long logMillis) {
    return new SilentVoter(peer(id), "n-" + id, heardMillis, logMillis);
  }

  private static RaftPeer peer(String id) {
    return peer(id, id);
  }

  private static RaftPeer peer(String id, String host) {
    return RaftPeer.newBuilder().setId(id).setAddress(host + ":1").build();
  }
}
