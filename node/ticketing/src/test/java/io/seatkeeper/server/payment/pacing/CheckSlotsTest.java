package io.seatkeeper.server.payment.pacing;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.testsupport.Until;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class CheckSlotsTest {
  private static final int READS = 12;

  private final CheckSlots slots = new CheckSlots(() -> READS);
  private final ExecutorService checks = Executors.newVirtualThreadPerTaskExecutor();

  @AfterEach
  void endChecks() {
    checks.shutdownNow();
  }

  @Test
  void shouldSlowNothingWhileNoAwaitedCheckQueues() {
    takeAll(slots.awaited());

    assertThat(takeAll(slots.routine())).isEqualTo(2 * READS);
    assertThat(slots.slowdown()).isOne();
  }

  @Test
  void shouldLeaveRoutineChecksAFifthWhileAwaitedOnesQueue() {
    queueAwaited(1);

    assertThat(takeAll(slots.routine())).isEqualTo(2 * READS / 4);
  }

  @Test
  void shouldSlowNewPaymentsInProportionToTheQueue() {
    queueAwaited(15 * READS);

    assertThat(slots.slowdown()).isEqualTo(1.25);
  }

  @Test
  void shouldNeverSlowNewPaymentsByMoreThanHalf() {
    queueAwaited(90 * READS);

    assertThat(slots.slowdown()).isEqualTo(2);
  }

  private void queueAwaited(int count) {
    takeAll(slots.awaited());
    for (int check = 0; check < count; check++) {
      var _ =
          checks.submit(() -> {
            slots.awaited().acquire();
            return null;
          });
    }
    Until.holds("they queue", () -> slots.awaited().waiting() == count);
  }

  private static int takeAll(PaymentSlots kind) {
    int taken = 0;
    while (kind.tryAcquire()) {
      taken++;
    }
    return taken;
  }
}
