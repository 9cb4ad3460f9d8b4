package io.seatkeeper.server.overload;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.overload.AdaptiveAdmission.Completion;
import io.seatkeeper.testsupport.TestSeed;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A fast node behind a slow load balancer, in simulated time. */
class UpstreamQueueTest {
  private static final long MILLI = 1_000_000;
  private static final long SECOND = 1000 * MILLI;
  private static final long SEED = TestSeed.first();

  @ParameterizedTest(name = "{0} buyers, {1} requests a second, tokens of {2} ms")
  @CsvSource({"8000, 2000, 2000", "8000, 5000, 2000", "20000, 3000, 2000"})
  void shouldKeepSellingWhenRequestsQueueInTheLoadBalancer(
      int buyers, int perSecond, long lifetimeMillis) {
    Sale sale = new Sale(buyers, perSecond, lifetimeMillis);
    sale.run(30);

    int bookings = sale.run(30);

    // A purchase takes three requests, and admission rejects up to two more for each.
    assertThat(bookings / 30).as("seed %d", SEED).isGreaterThan(perSecond / 10);
  }

  @Test
  void shouldNotThrottleBuyersWhoTakeTheirTimeAmongOthers() {
    AdaptiveAdmission admission = new AdaptiveAdmission(0);
    int places = admission.concurrencyLimit();

    for (int buyer = 0; buyer < 1000; buyer++) {
      long nanos = buyer * 10L * MILLI;
      assertThat(admission.tryReserveSlot(nanos, 0)).isZero();
      hold(admission, nanos, buyer % 5 == 0 ? 100 : 500_000);
    }

    assertThat(admission.concurrencyLimit()).isEqualTo(places);
  }

  @Test
  void shouldNotThrottleOldTokensWhileNoNewOnesAreIssued() {
    AdaptiveAdmission admission = new AdaptiveAdmission(0);
    int places = admission.concurrencyLimit();

    for (int buyer = 0; buyer < 1000; buyer++) {
      hold(admission, buyer * 10L * MILLI, 500_000);
    }

    assertThat(admission.concurrencyLimit()).isEqualTo(places);
  }

  private static void hold(AdaptiveAdmission admission, long nanos, long ageMillis) {
    assertThat(admission.tryAcquire(nanos)).isZero();
    admission.recordTokenAge(nanos, ageMillis, 600_000);
    admission.release(nanos, nanos + MILLI, 0, Completion.SERVED);
  }

  /** Each buyer gets a token, holds and books, again and again. */
  private static final class Sale {
    private record Step(long nanos, long number, Runnable action) {}

    private final PriorityQueue<Step> steps =
        new PriorityQueue<>(Comparator.comparingLong(Step::nanos).thenComparingLong(Step::number));
    private final AdaptiveAdmission admission = new AdaptiveAdmission(0);
    private final SplittableRandom random = new SplittableRandom(SEED);
    private final long requestNanos;
    private final long lifetimeMillis;
    private long nowNanos;
    private long balancerFreeNanos;
    private long number;
    private int bookings;

    Sale(int buyers, int perSecond, long lifetimeMillis) {
      this.requestNanos = SECOND / perSecond;
      this.lifetimeMillis = lifetimeMillis;
      for (int buyer = 0; buyer < buyers; buyer++) {
        send(this::token);
      }
    }

    /** The bookings of the next seconds. */
    int run(int seconds) {
      bookings = 0;
      long endNanos = nowNanos + seconds * SECOND;
      while (steps.element().nanos() <= endNanos) {
        Step next = steps.remove();
        nowNanos = next.nanos();
        next.action().run();
      }
      return bookings;
    }

    private void token() {
      long issuedNanos = nowNanos;
      int seconds = admission.tryReserveSlot(nowNanos, 0);
      if (seconds > 0) {
        retryAfter(seconds);
      } else {
        send(() -> hold(issuedNanos));
      }
    }

    private void hold(long issuedNanos) {
      long enteredNanos = nowNanos;
      int seconds = admission.tryAcquire(nowNanos);
      if (seconds > 0) {
        retryAfter(seconds);
        return;
      }
      admission.recordTokenAge(nowNanos, ageMillis(issuedNanos), lifetimeMillis);
      at(
          nowNanos + 20 * MILLI,
          () -> {
            admission.release(enteredNanos, nowNanos, 0, Completion.SERVED);
            send(ageMillis(issuedNanos) < lifetimeMillis ? () -> book(issuedNanos) : this::token);
          });
    }

    private void book(long issuedNanos) {
      bookings += ageMillis(issuedNanos) < lifetimeMillis ? 1 : 0;
      send(this::token);
    }

    private long ageMillis(long issuedNanos) {
      return (nowNanos - issuedNanos) / MILLI;
    }

    private void retryAfter(int seconds) {
      long pauseNanos = (long) (seconds * SECOND * (1 + random.nextDouble() / 2));
      at(nowNanos + pauseNanos, () -> send(this::token));
    }

    private void send(Runnable request) {
      balancerFreeNanos = Math.max(balancerFreeNanos, nowNanos) + requestNanos;
      at(balancerFreeNanos, request);
    }

    private void at(long nanos, Runnable action) {
      steps.add(new Step(nanos, number++, action));
    }
  }
}
