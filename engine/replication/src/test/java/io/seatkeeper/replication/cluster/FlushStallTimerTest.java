package io.seatkeeper.replication.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FlushStallTimerTest {
  private final FlushStallTimer timer = new FlushStallTimer();

  @Test
  void shouldMeasureHowLongAnEntryWaitsForTheDisk() {
    assertThat(look(7, 7, 0)).isZero();
    assertThat(look(7, 7, 5_000)).as("nothing waits").isZero();
    assertThat(look(7, 8, 5_050)).isEqualTo(50);
    assertThat(look(7, 9, 6_000)).isEqualTo(1_000);
  }

  @Test
  void shouldResetWithEachWrittenEntry() {
    assertThat(look(7, 9, 0)).isZero();
    assertThat(look(7, 9, 300)).isEqualTo(300);
    assertThat(look(8, 9, 350)).isZero();
    assertThat(look(8, 9, 650)).isEqualTo(300);
  }

  private long look(long flushed, long appended, long atMillis) {
    return timer.stalledMillis(flushed, appended, atMillis * 1_000_000);
  }
}
