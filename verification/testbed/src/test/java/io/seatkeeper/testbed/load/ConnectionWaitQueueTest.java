package io.seatkeeper.testbed.load;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ConnectionWaitQueueTest {
  private final ConnectionWaitQueue queue = new ConnectionWaitQueue();

  @Test
  void shouldServeThoseFirstWhomTheNodeHasLetIn() {
    OpenLoopBuyer first = add(1, OpenLoopBuyer.Step.HOLD);
    OpenLoopBuyer second = add(2, OpenLoopBuyer.Step.HOLD);
    OpenLoopBuyer holds = add(3, OpenLoopBuyer.Step.BOOKING);
    OpenLoopBuyer pays = add(4, OpenLoopBuyer.Step.BOOKING);

    assertThat(queue.size()).isEqualTo(4);
    assertThat(queue.remove()).isSameAs(holds);
    assertThat(queue.remove()).isSameAs(pays);
    assertThat(queue.remove()).isSameAs(first);
    assertThat(queue.remove()).isSameAs(second);
    assertThat(queue.isEmpty()).isTrue();
  }

  private OpenLoopBuyer add(long number, OpenLoopBuyer.Step step) {
    OpenLoopBuyer openLoopBuyer = new OpenLoopBuyer(number);
    openLoopBuyer.step = step;
    queue.add(openLoopBuyer);
    return openLoopBuyer;
  }
}
