package io.seatkeeper.server.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.outcome.Change.EventChanged;
import io.seatkeeper.core.outcome.Change.EventFact;
import io.seatkeeper.core.outcome.Change.ObjectChanged;
import io.seatkeeper.core.outcome.Change.Reason;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class SaleStallDetectorTest {
  private static final int EVENT = 3;

  private final AtomicLong nanos = new AtomicLong();
  private final EventRates rates = new EventRates(nanos::get);

  /** Something happens to so many places in each of the next seconds. */
  private void each(int seconds, Reason reason, int places) {
    for (int second = 0; second < seconds; second++) {
      change(reason, places);
      pass(1);
    }
  }

  private void change(Reason reason, int places) {
    rates.onEntry(
        1,
        1,
        1,
        List.of(
            new ObjectChanged(
                EVENT, 1, 0, reason, "free", "any", true, false, places, 0, 0, 0, "")));
  }

  private void pass(int seconds) {
    nanos.addAndGet(TimeUnit.SECONDS.toNanos(seconds));
  }

  private int standstill() {
    return rates.series(EVENT).stallSeconds();
  }

  @Test
  void shouldDetectHoldsWithoutPurchases() {
    change(Reason.BOOKED, 1);
    pass(1);

    each(19, Reason.HELD, 50);
    assertThat(standstill()).isZero();

    each(1, Reason.HELD, 50);
    assertThat(standstill()).isEqualTo(20);
    each(5, Reason.HELD, 50);
    assertThat(standstill()).isEqualTo(25);
  }

  @Test
  void shouldClearTheStallWhenSomethingIsSold() {
    each(70, Reason.HELD, 50);
    assertThat(standstill()).isEqualTo(70);

    each(1, Reason.BOOKED, 1);

    assertThat(standstill()).isZero();
  }

  @Test
  void shouldClearTheStallWhenRequestsStop() {
    each(70, Reason.HELD, 50);

    pass(SaleStallDetector.MAX_GAP_SECONDS + 1);

    assertThat(standstill()).isZero();
  }

  @Test
  void shouldGiveTheFirstBuyersTimeToPay() {
    change(Reason.BOOKED, 1);
    pass(300);

    each(59, Reason.HELD, 50);
    assertThat(standstill()).isZero();

    each(1, Reason.HELD, 50);
    assertThat(standstill()).isEqualTo(60);
  }

  @Test
  void shouldNotCountTheTimeBeforeTheSaleWasOpened() {
    for (int second = 0; second < 100; second++) {
      rates.recordAttempt(EVENT, true);
      pass(1);
    }
    rates.onEntry(1, 1, 1, List.of(new EventChanged(EVENT, 1, EventFact.SALE_CHANGED, "ON_SALE")));

    each(59, Reason.HELD, 50);

    assertThat(standstill()).isZero();
  }

  @Test
  void shouldNotMistakeASlowSaleForAStall() {
    change(Reason.BOOKED, 1);
    pass(1);

    each(90, Reason.HELD, 1);

    assertThat(standstill()).isZero();
  }

  @Test
  void shouldCountRejectedAndThrottledRequests() {
    for (int second = 0; second < 60; second++) {
      rates.recordAttempt(EVENT, true);
      rates.recordThrottled(EVENT);
      pass(1);
    }

    assertThat(standstill()).isEqualTo(60);
  }
}
