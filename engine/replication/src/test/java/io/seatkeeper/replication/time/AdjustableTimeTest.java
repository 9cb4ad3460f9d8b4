package io.seatkeeper.replication.time;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.seatkeeper.testsupport.Until;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
final class AdjustableTimeTest {
  private static final Duration DAY = Duration.ofDays(1);

  private final AdjustableTime time = new AdjustableTime();

  @Test
  void shouldAdvanceBothClocks() {
    Instant instant = time.instant();
    long nanos = time.nanos();

    time.advance(DAY);

    assertThat(Duration.between(instant, time.instant()).toHours()).isBetween(23L, 24L);
    assertThat(Duration.ofMillis(time.millis() - instant.toEpochMilli()).toHours())
        .isBetween(23L, 24L);
    assertThat(Duration.ofNanos(time.nanos() - nanos).toHours()).isEqualTo(24);
  }

  @Test
  void shouldNotGoBackwards() {
    assertThatIllegalArgumentException().isThrownBy(() -> time.advance(Duration.ofNanos(-1)));
  }

  @Test
  void shouldWakeASleeperOnlyOnceItsDeadlineIsReached() throws Exception {
    long deadline = time.nanos() + DAY.multipliedBy(2).toNanos();
    FutureTask<Long> wokenAt =
        new FutureTask<>(() -> {
          time.sleepUntil(deadline);
          return time.nanos();
        });
    Thread sleeper = Thread.ofPlatform().daemon().start(wokenAt);
    Until.holds("it sleeps", () -> sleeper.getState() == Thread.State.TIMED_WAITING);

    time.advance(DAY);
    assertThat(wokenAt).isNotDone();
    time.advance(DAY);

    assertThat(wokenAt.get() - deadline).isNotNegative();
  }

  @Test
  void shouldKeepRunningBetweenAdvances() throws InterruptedException {
    for (TimeSource source : List.of(time, TimeSource.SYSTEM)) {
      long began = source.nanos();

      source.sleep(Duration.ofMillis(2));

      assertThat(source.nanos() - began).isGreaterThanOrEqualTo(2_000_000);
    }
  }

  @Test
  void shouldReportAnInterruptEvenAfterTheDeadline() {
    for (TimeSource source : List.of(time, TimeSource.SYSTEM)) {
      long past = source.nanos() - 1;
      Thread.currentThread().interrupt();

      assertThatExceptionOfType(InterruptedException.class)
          .isThrownBy(() -> source.sleepUntil(past));
    }
  }

  @Test
  void shouldEndALeaseByRealTimeOnly() {
    PeerLivenessWindow hour = PeerLivenessWindow.startingNow(Duration.ofHours(1));
    PeerLivenessWindow moment = PeerLivenessWindow.startingNow(Duration.ofMillis(1));

    time.advance(DAY);

    Until.holds("the short lease has run out", () -> !moment.isValid());
    assertThat(hour.isValid()).isTrue();
    assertThat(PeerLivenessWindow.EXPIRED.isValid()).isFalse();
  }
}
