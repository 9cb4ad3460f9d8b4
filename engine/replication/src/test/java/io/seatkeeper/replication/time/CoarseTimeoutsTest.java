package io.seatkeeper.replication.time;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

class CoarseTimeoutsTest {
  private final CoarseTimeouts timeouts = new CoarseTimeouts();

  @Test
  void shouldExpireSuccessiveTimeoutsNoEarlierThanTheirDeadlines() {
    for (long millis : List.of(1L, 120L, 60L)) {
      long beganNanos = System.nanoTime();
      assertThatThrownBy(timeouts.orTimeout(new CompletableFuture<>(), millis)::get)
          .hasCauseInstanceOf(TimeoutException.class);
      assertThat(Duration.ofNanos(System.nanoTime() - beganNanos).toMillis())
          .isGreaterThanOrEqualTo(millis);
    }
  }

  @Test
  void shouldLeaveALaterDeadlineAlone() {
    CompletableFuture<String> later = timeouts.orTimeout(new CompletableFuture<>(), 3_600_000);

    timeouts.orTimeout(new CompletableFuture<>(), 60).exceptionally(_ -> "").join();

    assertThat(later.complete("in time")).isTrue();
  }
}
