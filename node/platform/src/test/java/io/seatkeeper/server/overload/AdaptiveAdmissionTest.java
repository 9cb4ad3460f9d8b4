package io.seatkeeper.server.overload;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.overload.AdaptiveAdmission.Completion;
import io.seatkeeper.server.requests.CrowdedNode;
import io.seatkeeper.server.requests.CrowdedNode.Figures;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A crowd that wants more than a node can do, in simulated time. */
@Tag("integration")
class AdaptiveAdmissionTest {
  private static final long SEED = 7;

  @ParameterizedTest(name = "{0} people, {1} answers a second, of {2} ms at least")
  @CsvSource({
    "3000, 30, 5",
    "3000, 200, 5",
    "10000, 300, 100",
    "10000, 1000, 20",
    "60000, 3000, 2",
    "60000, 10000, 1"
  })
  void shouldKeepTheNodeBusyAndLatencyLowAtAnyCapacity(
      int people, int perSecond, long quickestMillis) {
    CrowdedNode node = new CrowdedNode(people, perSecond, quickestMillis, SEED);
    node.run(5);

    Figures figures = node.run(30);

    assertThat(figures.answersPerSecond()).isGreaterThan(0.95 * perSecond);
    assertThat(figures.p99Millis()).isLessThan(1000);
  }

  @Test
  void shouldKeepThroughputWhenLatencyIsNotCausedByLoad() {
    CrowdedNode farAway = new CrowdedNode(20_000, 1000, 400, SEED);
    farAway.run(10);

    assertThat(farAway.run(30).answersPerSecond()).isGreaterThan(950);
  }

  @Test
  void shouldRecoverWithinFiveSecondsAfterAStall() {
    CrowdedNode node = new CrowdedNode(10_000, 1000, 20, SEED);
    node.run(10);
    node.standStill(3000);
    node.run(3 + 4);

    Figures after = node.run(1);

    assertThat(after.answersPerSecond()).isGreaterThan(950);
    assertThat(after.p99Millis()).isLessThan(1000);
  }

  @Test
  void shouldRecoverWithinFiveSecondsWhenCapacityFallsToAThird() {
    CrowdedNode node = new CrowdedNode(10_000, 900, 20, SEED);
    node.run(10);
    node.answers(300);
    node.run(4);

    Figures after = node.run(1);

    assertThat(after.answersPerSecond()).isGreaterThan(285);
    assertThat(after.p99Millis()).isLessThan(1000);
  }

  @Test
  void shouldRejectInProportionToAdmissionsOnceAllHaveARetryTime() {
    CrowdedNode node = new CrowdedNode(60_000, 3000, 2, SEED);
    node.run(10);

    Figures figures = node.run(30);

    assertThat(figures.rejectionsPerSecond()).isLessThan(2.5 * figures.answersPerSecond());
  }

  @Test
  void shouldRejectNobodyWhileLatencyIsLow() {
    CrowdedNode node = new CrowdedNode(50, 1000, 20, SEED);

    assertThat(node.run(30).rejectionsPerSecond()).isZero();
  }

  @Test
  void shouldIssueNoMoreTokensThanItCouldAdmitUnderLoad() {
    AdaptiveAdmission admission = new AdaptiveAdmission(0);
    int places = admission.concurrencyLimit();
    for (int hold = 0; hold <= places; hold++) {
      admission.tryAcquire(hold);
    }
    admission.release(0, 1000, 0, Completion.SERVED);
    admission.release(1, 1000, 0, Completion.SERVED);

    assertThat(admission.tryReserveSlot(2000, 0)).isZero();
    assertThat(admission.tryReserveSlot(2000, 0)).isZero();
    assertThat(admission.tryReserveSlot(2000, 0)).isPositive();
  }

  @Test
  void shouldNotReserveSlotsForSlowTokenHolders() {
    AdaptiveAdmission admission = new AdaptiveAdmission(0);
    for (int token = 0; token < admission.concurrencyLimit(); token++) {
      admission.tryReserveSlot(0, 0);
    }
    assertThat(admission.hasFreeSlot(1)).isFalse();

    assertThat(admission.hasFreeSlot(2_000_000_000L)).isTrue();
  }

  @Test
  void shouldStopRejectingWhileAScriptTakesTokensThatItNeverUses() {
    AdaptiveAdmission admission = new AdaptiveAdmission(0);
    admission.recordQueueRejection(0);

    assertThat(requestTokens(admission, 0, 1)).as("at first").isLessThan(100);
    requestTokens(admission, 1, 10);

    assertThat(requestTokens(admission, 10, 11)).isEqualTo(1000);
  }

  @Test
  void shouldNotAdmitMoreHoldsBecauseOfUnusedTokens() {
    AdaptiveAdmission admission = new AdaptiveAdmission(0);
    int places = admission.concurrencyLimit();
    admission.recordQueueRejection(0);

    requestTokens(admission, 0, 60);

    assertThat(admission.concurrencyLimit()).isEqualTo(places);
  }

  @Test
  void shouldNotOverbookACrowdThatComesAfterAScript() {
    AdaptiveAdmission admission = new AdaptiveAdmission(0);
    admission.recordQueueRejection(0);
    requestTokens(admission, 0, 20);

    admission.recordQueueRejection(30_000_000_000L);

    assertThat(requestTokens(admission, 30, 31)).isEqualTo(admission.concurrencyLimit());
  }

  @Test
  void shouldStopOverbookingWhenTokensTurnOutToBeQueuedUpstream() {
    AdaptiveAdmission admission = new AdaptiveAdmission(0);
    admission.recordQueueRejection(0);
    requestTokens(admission, 0, 19);
    assertThat(requestTokens(admission, 19, 20)).isEqualTo(1000);

    for (int hold = 0; hold < 10; hold++) {
      admission.acquire(20_000_000_000L);
      admission.recordTokenAge(20_000_000_000L, 9_000, 10_000);
      admission.release(20_000_000_000L, 20_000_000_000L, 0, Completion.SERVED);
    }

    assertThat(requestTokens(admission, 20, 21)).isLessThanOrEqualTo(admission.concurrencyLimit());
  }

  @Test
  void shouldIssueNoTokensWhilePendingHoldsTakeEverySlot() {
    AdaptiveAdmission admission = new AdaptiveAdmission(0);
    admission.recordQueueRejection(0);
    requestTokens(admission, 0, 20);

    for (int hold = admission.concurrencyLimit(); hold >= 0; hold--) {
      admission.tryAcquire(20_000_000_000L);
    }

    assertThat(requestTokens(admission, 20, 30)).isZero();
  }

  /** Requests a token every millisecond as the admission queue does, and counts those issued. */
  private static int requestTokens(AdaptiveAdmission admission, long fromSecond, long toSecond) {
    int issued = 0;
    for (long millis = fromSecond * 1000; millis < toSecond * 1000; millis++) {
      long nanos = millis * 1_000_000;
      boolean passes = !admission.isCrowded(nanos) || admission.hasFreeSlot(nanos);
      issued += passes && admission.tryReserveSlot(nanos, 0) == 0 ? 1 : 0;
    }
    return issued;
  }

  @Test
  void shouldNotLowerTheLimitWhenTimestampsArriveOutOfOrder() {
    AdaptiveAdmission admission = new AdaptiveAdmission(0);
    int places = admission.concurrencyLimit();

    for (int group = 0; group < 100; group++) {
      long nanos = (group + 1) * AdaptiveAdmission.GOAL_NANOS;
      for (int hold = 0; hold < 10; hold++) {
        admission.tryAcquire(nanos + hold);
      }
      admission.hasFreeSlot(nanos);
      for (int hold = 0; hold < 10; hold++) {
        admission.release(nanos + hold, nanos + 1000, 0, Completion.SERVED);
      }
    }

    assertThat(admission.concurrencyLimit()).isGreaterThanOrEqualTo(places);
  }

  @Test
  void shouldIssueUnlimitedTokensWithoutLoad() {
    AdaptiveAdmission admission = new AdaptiveAdmission(0);

    for (int token = 0; token < 10_000; token++) {
      assertThat(admission.tryReserveSlot(token, 0)).isZero();
    }
  }

  @Test
  void shouldNotCountRequestsThatTookNoWork() {
    AdaptiveAdmission admission = new AdaptiveAdmission(0);
    int places = admission.concurrencyLimit();

    for (int request = 0; request < 1000; request++) {
      long nanos = request * 10_000_000L;
      admission.tryAcquire(nanos);
      admission.release(
          nanos, nanos + 2 * AdaptiveAdmission.GOAL_NANOS, 0, Completion.WITHOUT_WORK);
    }

    assertThat(admission.concurrencyLimit()).isEqualTo(places);
  }
}
