package io.seatkeeper.server.auth;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class FailedAttemptLimiterTest {
  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

  private final FailedAttemptLimiter limiter = new FailedAttemptLimiter();

  private void wrong(String address, int times, long nowNanos) {
    for (int time = 0; time < times; time++) {
      limiter.recordFailure(address, nowNanos);
    }
  }

  @Test
  void shouldLetAnAddressTryTenTimesAMinute() {
    wrong("a", FailedAttemptLimiter.MAX_FAILURES - 1, 0);
    assertThat(limiter.waitSeconds("a", 20 * SECOND)).isZero();

    wrong("a", 1, 20 * SECOND);

    assertThat(limiter.waitSeconds("a", 20 * SECOND)).isEqualTo(40);
    assertThat(limiter.waitSeconds("b", 20 * SECOND)).isZero();
    assertThat(limiter.waitSeconds("a", 60 * SECOND)).isZero();
  }

  @Test
  void shouldResetTheCountAfterAMinute() {
    wrong("a", FailedAttemptLimiter.MAX_FAILURES, 0);

    wrong("a", 1, 61 * SECOND);

    assertThat(limiter.waitSeconds("a", 61 * SECOND)).isZero();
  }

  @Test
  void shouldCountTheSameMistakeOnceAMinute() {
    wrong("a", FailedAttemptLimiter.MAX_FAILURES - 2, 0);

    limiter.recordFailureOnce("a", 7, SECOND);
    limiter.recordFailureOnce("a", 7, 2 * SECOND);
    assertThat(limiter.waitSeconds("a", 2 * SECOND)).isZero();
    limiter.recordFailureOnce("a", 8, 2 * SECOND);

    assertThat(limiter.waitSeconds("a", 2 * SECOND)).isEqualTo(58);
  }

  @Test
  void shouldEvictTheLeastRecentlySeenAddress() {
    wrong("first", FailedAttemptLimiter.MAX_FAILURES, 0);
    for (int address = 0; address < FailedAttemptLimiter.MAX_ADDRESSES; address++) {
      limiter.recordFailure("address " + address, SECOND);
    }

    assertThat(limiter.waitSeconds("first", SECOND)).isZero();
  }
}
