package io.seatkeeper.replication.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class LeadershipBalancerTest {
  @Test
  void shouldGiveNothingToANodeThatHasJustOpened() {
    assertThat(LeadershipBalancer.isItsTurn(0, 0)).isFalse();
    assertThat(LeadershipBalancer.isItsTurn(0, 5_000)).isFalse();
    assertThat(LeadershipBalancer.isItsTurn(0, 30_000)).isTrue();
  }

  @Test
  void shouldGiveANodeItsLogsBackOneAfterTheOther() {
    assertThat(LeadershipBalancer.isItsTurn(3, 59_000)).isFalse();
    assertThat(LeadershipBalancer.isItsTurn(3, 60_000)).isTrue();
  }

  @Test
  void shouldNotWaitForABuildThatDoesNotSayForHowLongItIsOpen() {
    assertThat(LeadershipBalancer.isItsTurn(15, PeerStatus.OPEN_UNSAID)).isTrue();
  }
}
