package io.seatkeeper.testbed.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class BuyerTimerWheelTest {
  private static final long MILLIS = 1_000_000;
  private static final long START = -5_000 * MILLIS;

  private final BuyerTimerWheel buyerTimerWheel = new BuyerTimerWheel(START);
  private final ConnectionWaitQueue queue = new ConnectionWaitQueue();

  @Test
  void shouldRequeueBuyersWhenTheyAreDue() {
    Arrival soon = add(1, 20, Arrival.Step.HOLD);
    Arrival holder = add(2, 20, Arrival.Step.BOOKING);
    Arrival later = add(3, 40_000, Arrival.Step.HOLD);

    buyerTimerWheel.moveDue(START + 10 * MILLIS, queue);
    assertThat(queue.isEmpty()).isTrue();

    buyerTimerWheel.moveDue(START + 30 * MILLIS, queue);
    assertThat(everybody()).containsExactlyInAnyOrder(soon, holder);
    assertThat(buyerTimerWheel.size()).isEqualTo(1);

    buyerTimerWheel.moveDue(START + 40_010 * MILLIS, queue);
    assertThat(everybody()).containsExactly(later);
    assertThat(buyerTimerWheel.size()).isZero();
  }

  @Test
  void shouldDropBuyersWithoutHolds() {
    add(1, 20, Arrival.Step.HOLD);
    Arrival holder = add(2, 20, Arrival.Step.BOOKING);
    add(3, 20, Arrival.Step.HOLD);

    buyerTimerWheel.dropBuyersWithoutHolds();
    buyerTimerWheel.moveDue(START + 100 * MILLIS, queue);

    assertThat(everybody()).containsExactly(holder);
  }

  private List<Arrival> everybody() {
    List<Arrival> people = new ArrayList<>();
    while (!queue.isEmpty()) {
      people.add(queue.remove());
    }
    return people;
  }

  private Arrival add(long number, long millis, Arrival.Step step) {
    Arrival arrival = new Arrival(number);
    arrival.step = step;
    arrival.wakeNanos = START + millis * MILLIS;
    buyerTimerWheel.add(arrival);
    return arrival;
  }
}
