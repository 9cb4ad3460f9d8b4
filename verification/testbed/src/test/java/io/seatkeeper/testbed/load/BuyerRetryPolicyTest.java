package io.seatkeeper.testbed.load;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class BuyerRetryPolicyTest {
  private final BuyerRetryPolicy policy = new BuyerRetryPolicy(20, 1_000, 5_000);

  @Test
  void shouldDoubleThePauseUpToItsBound() {
    assertThat(policy.pauseMillis(1, 0, 1)).isEqualTo(20);
    assertThat(policy.pauseMillis(2, 0, 1)).isEqualTo(40);
    assertThat(policy.pauseMillis(5, 0, 1)).isEqualTo(320);
    assertThat(policy.pauseMillis(7, 0, 1)).isEqualTo(1_000);
    assertThat(policy.pauseMillis(1_000_000, 0, 1)).isEqualTo(1_000);
  }

  @Test
  void shouldHalveThePauseAtRandomAtMost() {
    assertThat(policy.pauseMillis(5, 0, 0)).isEqualTo(160);
  }

  @Test
  void shouldHonourRetryAfterWithinTheBound() {
    assertThat(policy.pauseMillis(1, 500, 1)).isEqualTo(500);
    assertThat(policy.pauseMillis(1, 60_000, 1)).isEqualTo(1_000);
  }

  @Test
  void shouldAddThePagesJitterToRetryAfter() {
    assertThat(policy.retryAfterPauseMillis(1, 5_000, 0)).isEqualTo(5_000);
    assertThat(policy.retryAfterPauseMillis(1, 5_000, 1)).isEqualTo(7_500);
    assertThat(policy.retryAfterPauseMillis(1, 600_000, 0)).isEqualTo(30_000);
  }

  @Test
  void shouldStopRetryingInTheEnd() {
    assertThat(policy.allowsRetry(4_999)).isTrue();
    assertThat(policy.allowsRetry(5_000)).isFalse();
  }
}
