package io.seatkeeper.replication.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class StallCounterTest {
  private final StallCounter stallCounter = new StallCounter(3);

  @Test
  void shouldBeTooLongAfterSoManyLooksAtTheSamePlace() {
    assertThat(stallCounter.isTooLong(7, true)).isFalse();
    assertThat(stallCounter.isTooLong(7, true)).isFalse();
    assertThat(stallCounter.isTooLong(7, true)).isFalse();
    assertThat(stallCounter.isTooLong(7, true)).isTrue();
  }

  @Test
  void shouldBeginAnewWithAnyProgress() {
    stallCounter.isTooLong(7, true);
    stallCounter.isTooLong(7, true);
    stallCounter.isTooLong(8, true);

    assertThat(stallCounter.isTooLong(8, true)).isFalse();
    assertThat(stallCounter.isTooLong(8, true)).isFalse();
    assertThat(stallCounter.isTooLong(8, true)).isTrue();
  }

  @Test
  void shouldNeverBeTooLongWhereNothingWaits() {
    for (int look = 0; look < 20; look++) {
      assertThat(stallCounter.isTooLong(7, false)).isFalse();
    }
  }
}
