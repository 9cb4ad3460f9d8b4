package io.seatkeeper.testbed.load;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LongestSalePauseTest {
  private static final long START = 1_000;
  private final LongestSalePause longestSalePause = new LongestSalePause(START);

  @Test
  void shouldFindTheLongestTimeWithoutASale() {
    longestSalePause.sample(true, START, START + 3);
    longestSalePause.sample(true, START + 4, START + 5);
    longestSalePause.sample(true, START + 12, START + 13);

    assertThat(longestSalePause.nanos()).isEqualTo(8);
  }

  @Test
  void shouldCountATimeThatNoSaleHasEnded() {
    longestSalePause.sample(true, START, START + 3);
    longestSalePause.sample(true, START, START + 30);

    assertThat(longestSalePause.nanos()).isEqualTo(30);
  }

  @Test
  void shouldNotCountTimeWithoutDemand() {
    longestSalePause.sample(true, START, START + 3);
    longestSalePause.sample(false, START, START + 100);
    longestSalePause.sample(true, START, START + 105);

    assertThat(longestSalePause.nanos()).isEqualTo(5);
  }
}
