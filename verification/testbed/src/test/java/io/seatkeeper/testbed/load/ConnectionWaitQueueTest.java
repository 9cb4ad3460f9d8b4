package io.seatkeeper.testbed.load;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ConnectionWaitQueueTest {
  private final ConnectionWaitQueue queue = new ConnectionWaitQueue();

  @Test
  void shouldServeAdmittedBuyersFirst() {
    Arrival first = add(1, Arrival.Step.HOLD);
    Arrival second = add(2, Arrival.Step.HOLD);
    Arrival holds = add(3, Arrival.Step.BOOKING);
    Arrival pays = add(4, Arrival.Step.BOOKING);

    assertThat(queue.size()).isEqualTo(4);
    assertThat(queue.remove()).isSameAs(holds);
    assertThat(queue.remove()).isSameAs(pays);
    assertThat(queue.remove()).isSameAs(first);
    assertThat(queue.remove()).isSameAs(second);
    assertThat(queue.isEmpty()).isTrue();
  }

  private Arrival add(long number, Arrival.Step step) {
    Arrival arrival = new Arrival(number);
    arrival.step = step;
    queue.add(arrival);
    return arrival;
  }
}
