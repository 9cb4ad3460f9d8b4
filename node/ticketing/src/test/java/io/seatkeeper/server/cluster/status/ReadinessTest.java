package io.seatkeeper.server.cluster.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.QuorumStatus;
import io.seatkeeper.server.cluster.status.Readiness.Log;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReadinessTest {
  private static final Log WELL = new Log("s1", true, true);
  private static final Log LEADERLESS = new Log("s2", false, false);
  private static final Log LACKING = new Log("s2", false, true);

  @Test
  void shouldTakeNoBuyersWhileItPurgesPersonalDataAfterItsStart() {
    Readiness readiness = Readiness.withoutPersonalData(false, true, true);

    assertThat(readiness.serving()).isFalse();
    assertThat(readiness.ready()).isFalse();
  }

  @Test
  void shouldSellButNotBeReadyIfPersonalDataHasHadNoLeaderSinceItsStart() {
    Readiness readiness = Readiness.withoutPersonalData(false, false, false);

    assertThat(readiness.serving()).isTrue();
    assertThat(readiness.ready()).isFalse();
  }

  @Test
  void shouldStayReadyOnlyWhileNoNodeLeadsPersonalData() {
    assertThat(Readiness.withoutPersonalData(true, false, false).ready()).isTrue();
    assertThat(Readiness.withoutPersonalData(true, false, true).ready()).isFalse();
  }

  @Test
  void shouldServeWhileOneLogHasALeader() {
    Readiness readiness = Readiness.of(List.of(LEADERLESS, WELL), List.of());

    assertThat(readiness.serving()).isTrue();
    assertThat(readiness.ready()).isTrue();
  }

  @Test
  void shouldNotServeWhereNoLogHasALeader() {
    Readiness readiness = Readiness.of(List.of(LEADERLESS), List.of());

    assertThat(readiness.serving()).isFalse();
    assertThat(readiness.reason()).isEqualTo("The node cannot reach the leader of any shard.");
  }

  @Test
  void shouldLeaveBuyersToOtherNodesWhileItLags() {
    Readiness readiness = Readiness.of(List.of(WELL, LACKING), List.of());

    assertThat(readiness.serving()).isFalse();
    assertThat(readiness.ready()).isFalse();
    assertThat(readiness.reason()).contains("s2");
  }

  @Test
  void shouldServeButNotBeReadyWhileItWaitsForAVote() {
    QuorumStatus status =
        new QuorumStatus("s1", true, List.of(), List.of(), "It gets a vote in a moment.");

    Readiness readiness = Readiness.of(List.of(WELL), List.of(status));

    assertThat(readiness.serving()).isTrue();
    assertThat(readiness.ready()).isFalse();
    assertThat(readiness.reason()).isEqualTo("It gets a vote in a moment.");
  }
}
