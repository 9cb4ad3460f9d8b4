package io.seatkeeper.replication.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class StallCounterTest {
  private final StallCounter stallCounter = new StallCounter(3);

  @Test
  void shouldReportAStallAfterEnoughChecksWithoutProgress() {
    assertThat(stallCounter.checkStalled(7, true)).isFalse();
    assertThat(stallCounter.checkStalled(7, true)).isFalse();
    assertThat(stallCounter.checkStalled(7, true)).isFalse();
    assertThat(stallCounter.checkStalled(7, true)).isTrue();
  }

  @Test
  void shouldResetOnAnyProgress() {
    stallCounter.checkStalled(7, true);
    stallCounter.checkStalled(7, true);
    stallCounter.checkStalled(8, true);

    assertThat(stallCounter.checkStalled(8, true)).isFalse();
    assertThat(stallCounter.checkStalled(8, true)).isFalse();
    assertThat(stallCounter.checkStalled(8, true)).isTrue();
  }

  @Test
  void shouldNeverReportAStallWhileNothingIsPending() {
    for (int look = 0; look < 20; look++) {
      assertThat(stallCounter.checkStalled(7, false)).isFalse();
    }
  }
}
