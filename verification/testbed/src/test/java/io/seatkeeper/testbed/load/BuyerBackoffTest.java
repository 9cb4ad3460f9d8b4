package io.seatkeeper.testbed.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(180)
class BuyerBackoffTest {
  private static final long LONG_MILLIS = 25_000;

  private final BuyerPacer buyerPacer = new BuyerPacer(BuyerPacer.Pace.AT_ONCE, 1);
  private final BuyerBackoff buyerBackoff =
      new BuyerBackoff(buyerPacer, new BuyerRetryPolicy(1, 10, 60_000));

  @Test
  void shouldWaitForRetryAfter() throws InterruptedException {
    buyerBackoff.setTokenExpiry(inMillis(LONG_MILLIS));
    long startNanos = System.nanoTime();

    assertThat(buyerBackoff.awaitRetry(1, 200, false, 0)).isTrue();

    assertThat(System.nanoTime() - startNanos).isGreaterThanOrEqualTo(inNanos(200));
    assertThat(buyerBackoff.hasAbandonedVisit()).isFalse();
  }

  @Test
  void shouldNotRetryWithAnExpiredToken() throws InterruptedException {
    buyerBackoff.setTokenExpiry(inMillis(2_000));

    assertThat(buyerBackoff.awaitRetry(1, LONG_MILLIS, false, 0)).isFalse();

    assertThat(buyerBackoff.hasAbandonedVisit()).isTrue();
  }

  @Test
  void shouldWaitForRetryAfterBeforeStartingOver() throws InterruptedException {
    long startNanos = System.nanoTime();
    assertThat(buyerBackoff.awaitRetry(1, 200, false, 0)).as("there is no token to keep").isFalse();

    buyerBackoff.awaitNextVisit();

    assertThat(System.nanoTime() - startNanos).isGreaterThanOrEqualTo(inNanos(199));
    assertThat(buyerBackoff.hasAbandonedVisit()).isFalse();
  }

  @Test
  void shouldRetrySoonWithoutRetryAfter() throws InterruptedException {
    assertThat(buyerBackoff.awaitRetry(1, 0, false, 0)).isTrue();
  }

  @Test
  void shouldRetryAnUnknownOutcomeAfterTheTokenAndTheSaleEnd() throws InterruptedException {
    buyerBackoff.setTokenExpiry(inMillis(0));
    buyerPacer.close();

    assertThat(buyerBackoff.awaitRetry(1, LONG_MILLIS, true, 0)).isTrue();
  }

  @Test
  void shouldStopAtOnceWhenTheSaleIsOver() throws InterruptedException {
    buyerBackoff.setTokenExpiry(inMillis(2 * LONG_MILLIS));
    buyerPacer.close();

    assertThat(buyerBackoff.awaitRetry(1, LONG_MILLIS, false, 0)).isFalse();
  }

  private static long inMillis(long millis) {
    return System.nanoTime() + inNanos(millis);
  }

  private static long inNanos(long millis) {
    return TimeUnit.MILLISECONDS.toNanos(millis);
  }
}
