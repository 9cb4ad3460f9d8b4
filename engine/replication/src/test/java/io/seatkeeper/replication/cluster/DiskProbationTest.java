package io.seatkeeper.replication.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class DiskProbationTest {
  private final DiskProbation probation = new DiskProbation();

  @Test
  void shouldTrustADiskWhoseStallNeverCausedAStepDown() {
    probation.recordStall(at(1));

    assertThat(probation.isTrusted(at(1))).isTrue();
  }

  @Test
  void shouldTrustADiskAgainOnceItHasWorkedSteadily() {
    probation.recordFailure(at(0));
    probation.recordStall(at(8));

    assertThat(probation.isTrusted(at(17))).isFalse();
    assertThat(probation.isTrusted(at(18))).isTrue();
  }

  @Test
  void shouldWaitTwiceAsLongEachTimeUpToFiveMinutes() {
    long now = 0;
    for (long seconds : new long[] {10, 20, 40, 80, 160, 300, 300}) {
      probation.recordFailure(at(now));

      assertThat(probation.isTrusted(at(now + seconds - 1))).isFalse();
      assertThat(probation.isTrusted(at(now + seconds))).isTrue();
      now += seconds;
    }
  }

  @Test
  void shouldCountSeveralLogsAtOneTimeOnce() {
    probation.recordFailure(at(0));
    probation.recordFailure(at(1));

    assertThat(probation.isTrusted(at(11))).isTrue();
  }

  private static long at(long seconds) {
    return TimeUnit.SECONDS.toNanos(seconds);
  }
}
