package io.seatkeeper.testbed.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.testsupport.Until;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(180)
class BuyerPacerTest {
  private static final int SEATS = 1_000;
  private static final long HOUR_MILLIS = TimeUnit.HOURS.toMillis(1);

  private final ClientVenueModel venue = house();
  private final BuyerPacer buyerPacer = new BuyerPacer(BuyerPacer.Pace.AT_ONCE, 50);

  private static ClientVenueModel house() {
    List<ClientVenueModel.BookableObject> things = new ArrayList<>();
    for (int seat = 0; seat < SEATS; seat++) {
      things.add(new ClientVenueModel.BookableObject("S-" + seat, false, 1, -1, seat));
    }
    return new ClientVenueModel(things);
  }

  @Test
  void shouldAdmitEverybodyWhileEnoughSeatsAreLeft() throws InterruptedException {
    buyerPacer.adjustPermits(withBooked(0), 0);

    assertThat(entered(buyerPacer, 50)).isEqualTo(50);
  }

  @Test
  void shouldAdmitFewForTheLastSeats() throws InterruptedException {
    buyerPacer.adjustPermits(withBooked(SEATS - 2), 0);
    buyerPacer.adjustPermits(withBooked(SEATS - 2), 10);

    assertThat(entered(buyerPacer, 50)).isEqualTo(6);
  }

  @Test
  void shouldAdmitMoreOnceSomebodyLeaves() throws InterruptedException {
    buyerPacer.adjustPermits(withBooked(SEATS - 1), 0);
    buyerPacer.releaseSlot();

    buyerPacer.adjustPermits(withBooked(SEATS - 1), 10);

    assertThat(entered(buyerPacer, 50)).isEqualTo(4);
  }

  @Test
  void shouldAdmitAsManyBuyersAsTheElapsedTimeRequires() throws InterruptedException {
    BuyerPacer evenPacer = new BuyerPacer(BuyerPacer.Pace.evenly(10_000), 1_000);

    evenPacer.adjustPermits(withBooked(0), 1_000);

    // A tenth of the time has passed: a hundred places should be taken, by forty parties.
    assertThat(entered(evenPacer, 1_000)).isEqualTo(41);
  }

  @Test
  void shouldWaitWhenTheSaleIsAheadOfItsPace() throws InterruptedException {
    BuyerPacer evenPacer = new BuyerPacer(BuyerPacer.Pace.evenly(10_000), 1_000);

    evenPacer.adjustPermits(withBooked(500), 1_000);

    assertThat(entered(evenPacer, 1_000)).isZero();
  }

  @Test
  void shouldStopAllBuyersWhenItCloses() throws InterruptedException {
    BuyerPacer smallPacer = new BuyerPacer(BuyerPacer.Pace.AT_ONCE, 1);

    smallPacer.close();
    smallPacer.close();

    assertThat(smallPacer.awaitAdmission()).isFalse();
    assertThat(smallPacer.isClosed()).isTrue();
  }

  @Test
  void shouldRevokeUnusedPermitsWhenFewSeatsAreLeft() throws InterruptedException {
    buyerPacer.adjustPermits(withBooked(0), 0);

    buyerPacer.adjustPermits(withBooked(SEATS - 2), 10);

    assertThat(entered(buyerPacer, 50)).isEqualTo(6);
  }

  @Test
  void shouldGiveThePermitOfABackingOffBuyerToAnother() throws InterruptedException {
    buyerPacer.adjustPermits(withBooked(SEATS - 1), 0);
    assertThat(entered(buyerPacer, 3)).isEqualTo(3);
    Thread waits = Thread.startVirtualThread(() -> stepOut(buyerPacer));
    Until.holds("somebody waits", () -> waits.getState() == Thread.State.TIMED_WAITING);

    buyerPacer.adjustPermits(withBooked(SEATS - 1), 10);

    assertThat(entered(buyerPacer, 50)).isEqualTo(1);
    buyerPacer.close();
    waits.join();
  }

  @Test
  void shouldWakeBackingOffBuyersWhenItCloses() throws InterruptedException {
    Thread waits = Thread.startVirtualThread(() -> stepOut(buyerPacer));
    Until.holds("somebody waits", () -> waits.getState() == Thread.State.TIMED_WAITING);

    buyerPacer.close();

    assertThat(waits.join(Duration.ofSeconds(20))).isTrue();
    assertThat(buyerPacer.sleepUnlessClosed(HOUR_MILLIS)).isFalse();
  }

  @Test
  void shouldWantBuyersOnlyWhenItIsWellBehindItsPace() {
    BuyerPacer paced = new BuyerPacer(BuyerPacer.Pace.evenly(10_000), 1_000);
    BuyerPacer hasty = new BuyerPacer(BuyerPacer.Pace.AT_ONCE, 1_000);

    assertThat(paced.adjustPermits(withBooked(99), 1_000)).isFalse();
    assertThat(paced.adjustPermits(withBooked(70), 1_000)).isTrue();
    assertThat(hasty.adjustPermits(withBooked(SEATS - 1), 1_000)).isTrue();
    assertThat(hasty.adjustPermits(withBooked(SEATS), 1_000)).isFalse();
  }

  private static void stepOut(BuyerPacer buyerPacer) {
    try {
      buyerPacer.sleepWithoutSlot(HOUR_MILLIS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private SeatMapSnapshot withBooked(int booked) {
    return MapViews.of(venue, seat -> seat < booked ? 2 : 0);
  }

  /** How many of some waiting fans get in. */
  private static int entered(BuyerPacer buyerPacer, int fans) throws InterruptedException {
    AtomicInteger entered = new AtomicInteger();
    List<Thread> threads = new ArrayList<>();
    for (int fan = 0; fan < fans; fan++) {
      threads.add(
          Thread.startVirtualThread(() -> {
            try {
              if (buyerPacer.awaitAdmission()) {
                entered.incrementAndGet();
              }
            } catch (InterruptedException _) {
              Thread.currentThread().interrupt();
            }
          }));
    }
    // Everybody has either got in or waits: nobody else opens the turnstile.
    long deadlineNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(10);
    while (threads.stream().anyMatch(BuyerPacerTest::undecided)) {
      assertThat(System.nanoTime()).isLessThan(deadlineNanos);
      Thread.onSpinWait();
    }
    threads.forEach(Thread::interrupt);
    return entered.get();
  }

  private static boolean undecided(Thread thread) {
    return thread.getState() != Thread.State.WAITING
        && thread.getState() != Thread.State.TERMINATED;
  }
}
