package io.seatkeeper.server.scheduling;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackoffTest {
  private static final Backoff BACKOFF = new Backoff(250, 10_000, 20_000);

  @ParameterizedTest
  @CsvSource({"0, 250", "1, 250", "2, 500", "3, 1000", "6, 8000", "7, 10000", "1000000, 10000"})
  void shouldDoubleUpToItsBound(int shortRuns, long millis) {
    assertThat(BACKOFF.pauseMillis(shortRuns)).isEqualTo(millis);
  }

  @Test
  void shouldResetAfterALongRun() {
    assertThat(BACKOFF.isStableRun(19_999)).isFalse();
    assertThat(BACKOFF.isStableRun(20_000)).isTrue();
  }

  @Test
  void shouldPauseAtLeastAsLongAsRequested() {
    assertThat(Backoff.atLeast(0)).isEqualTo(Backoff.NODE);
    assertThat(Backoff.atLeast(30_000).pauseMillis(0)).isEqualTo(30_000);
    assertThat(Backoff.atLeast(30_000).pauseMillis(5)).isEqualTo(30_000);
  }
}
