package io.seatkeeper.replication.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class DiskProbationTest {
  private final DiskProbation probation = new DiskProbation();

  @Test
  void shouldTrustADiskThatWasNeverTheReasonToGiveUp() {
    probation.stoodStill(at(1));

    assertThat(probation.isGiven(at(1))).isTrue();
  }

  @Test
  void shouldTrustADiskAgainOnceItHasWorkedSteadily() {
    probation.failed(at(0));
    probation.stoodStill(at(8));

    assertThat(probation.isGiven(at(17))).isFalse();
    assertThat(probation.isGiven(at(18))).isTrue();
  }

  @Test
  void shouldWaitTwiceAsLongEachTimeUpToFiveMinutes() {
    long now = 0;
    for (long seconds : new long[] {10, 20, 40, 80, 160, 300, 300}) {
      probation.failed(at(now));

      assertThat(probation.isGiven(at(now + seconds - 1))).isFalse();
      assertThat(probation.isGiven(at(now + seconds))).isTrue();
      now += seconds;
    }
  }

  @Test
  void shouldCountSeveralLogsAtOneTimeOnce() {
    probation.failed(at(0));
    probation.failed(at(1));

    assertThat(probation.isGiven(at(11))).isTrue();
  }

  private static long at(long seconds) {
    return TimeUnit.SECONDS.toNanos(seconds);
  }
}
