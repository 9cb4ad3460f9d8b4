package io.seatkeeper.core.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.hash.StateHash;
import org.junit.jupiter.api.Test;

/** An area whose sums were spoilt must not count as sound: the engine would go on selling it. */
class AreaSumsTest {
  private final RefCountedNames orders = new RefCountedNames(new StateHash(), 1, "orders");
  private final RefCountedNames buyers = new RefCountedNames(new StateHash(), 2, "buyers");

  /** An area for ten with three held and two booked, and these sums in its image. */
  private AreaState area(int capacity, int held, int booked) {
    AreaState sound = new AreaState(new StateHash(), 0, orders, buyers, 5, 10);
    sound.hold(0, 1, 3);
    sound.book(0, orders.add("o", 2), buyers.add("b", 2), 2);
    StandingAreaSnapshot image = sound.snapshot();
    AreaState spoilt = new AreaState(new StateHash(), 0, orders, buyers, 5, 10);
    spoilt.restore(
        new StandingAreaSnapshot(
            image.channels(),
            new int[] {capacity},
            new int[] {held},
            new int[] {booked},
            image.holds(),
            image.bookings()));
    return spoilt;
  }

  @Test
  void shouldAddUpWhenTheSumsAreThoseOfTheShares() {
    assertThat(area(10, 3, 2).isConsistent()).isTrue();
    assertThat(area(5, 3, 2).isConsistent()).as("full").isTrue();
  }

  @Test
  void shouldNotAddUpWhenTotalsExceedTheShares() {
    assertThat(area(10, 4, 2).isConsistent()).isFalse();
    assertThat(area(10, 3, 3).isConsistent()).isFalse();
    assertThat(area(10, 2, 2).isConsistent()).isFalse();
    assertThat(area(10, 3, 1).isConsistent()).isFalse();
  }

  @Test
  void shouldNotAddUpBeyondTheCapacity() {
    assertThat(area(4, 3, 2).isConsistent()).isFalse();
  }
}
