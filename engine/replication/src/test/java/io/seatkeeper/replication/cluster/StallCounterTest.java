package io.seatkeeper.replication.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class StallCounterTest {
  private final StallCounter stallCounter = new StallCounter(3);

  @Test
  void shouldBeTooLongAfterSoManyLooksAtTheSamePlace() {
    assertThat(stallCounter.checkStalled(7, true)).isFalse();
    assertThat(stallCounter.checkStalled(7, true)).isFalse();
    assertThat(stallCounter.checkStalled(7, true)).isFalse();
    assertThat(stallCounter.checkStalled(7, true)).isTrue();
  }

  @Test
  void shouldBeginAnewWithAnyProgress() {
    stallCounter.checkStalled(7, true);
    stallCounter.checkStalled(7, true);
    stallCounter.checkStalled(8, true);

    assertThat(stallCounter.checkStalled(8, true)).isFalse();
    assertThat(stallCounter.checkStalled(8, true)).isFalse();
    assertThat(stallCounter.checkStalled(8, true)).isTrue();
  }

  @Test
  void shouldNeverBeTooLongWhereNothingWaits() {
    for (int look = 0; look < 20; look++) {
      assertThat(stallCounter.checkStalled(7, false)).isFalse();
    }
  }
}
