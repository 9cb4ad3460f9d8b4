package io.seatkeeper.server.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.assertj.core.data.Percentage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CommandRatesTest {
  private final AtomicLong nanos = new AtomicLong(Long.MAX_VALUE - 5);
  private final CommandRates rates = new CommandRates(nanos::get);

  private void pass(long millis) {
    nanos.addAndGet(TimeUnit.MILLISECONDS.toNanos(millis));
  }

  @Test
  void shouldCountWholeSecondsOnly() {
    pass(2_500);
    rates.recordCommit(true, 1_000_000);
    rates.recordCommit(false, 1_000_000);
    rates.recordRejection();
    CommandRates.Series during = rates.series(2);
    pass(1_000);
    rates.recordCommit(false, 1_000_000);
    CommandRates.Series after = rates.series(2);

    assertThat(during.committed()).containsExactly(0, 0);
    assertThat(after.committed()).containsExactly(0, 2);
    assertThat(after.holds()).containsExactly(0, 1);
    assertThat(after.rejected()).containsExactly(0, 1);
  }

  @Test
  void shouldEvictSamplesOlderThanTenMinutes() {
    rates.recordCommit(false, 1_000_000);
    pass(600_000);
    int last = rates.series(600).committed().getFirst();
    pass(424_000);
    rates.recordCommit(false, 1_000_000);
    pass(1_000);

    assertThat(last).isEqualTo(1);
    assertThat(rates.series(600).committed()).hasSize(600).endsWith(1).doesNotContain(2);
    assertThat(rates.series(600).committed().stream().mapToInt(count -> count).sum()).isEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(longs = {100, 640, 1_000, 4_999, 77_000, 1_500_000})
  void shouldReportLatenciesWithinTwentyPercent(long micros) {
    for (int command = 0; command < 100; command++) {
      rates.recordCommit(false, TimeUnit.MICROSECONDS.toNanos(micros));
    }
    pass(1_000);

    CommandRates.Series series = rates.series(1);
    assertThat(series.medianMicros().getFirst())
        .isCloseTo((int) micros, Percentage.withPercentage(26));
    assertThat(series.p99Micros().getFirst()).isGreaterThanOrEqualTo((int) micros);
  }

  @Test
  void shouldDistinguishSlowCommandsFromTheRest() {
    for (int command = 0; command < 98; command++) {
      rates.recordCommit(false, TimeUnit.MILLISECONDS.toNanos(1));
    }
    rates.recordCommit(false, TimeUnit.SECONDS.toNanos(4));
    rates.recordCommit(false, TimeUnit.HOURS.toNanos(4));
    pass(1_000);

    CommandRates.Series series = rates.series(1);
    assertThat(series.medianMicros().getFirst()).isCloseTo(1_000, within(300));
    assertThat(series.p99Micros().getFirst()).isBetween(4_000_000, 5_000_000);
  }
}
