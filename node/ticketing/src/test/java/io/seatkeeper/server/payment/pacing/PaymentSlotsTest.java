package io.seatkeeper.server.payment.pacing;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PaymentSlotsTest {
  private int limit;
  private final PaymentSlots slots = new PaymentSlots(4, 2, () -> limit);

  private int takeAll() {
    int taken = 0;
    while (slots.tryAcquire()) {
      taken++;
    }
    return taken;
  }

  @Test
  void shouldHaveItsMinimumWithoutARateLimit() {
    assertThat(takeAll()).isEqualTo(4);
  }

  @Test
  void shouldGrowWhenTheLimitIsRaised() {
    takeAll();
    limit = 5;

    assertThat(takeAll()).isEqualTo(6);
  }

  @Test
  void shouldShrinkAsWorkEndsWhenTheLimitIsLowered() {
    limit = 5;
    takeAll();
    limit = 0;
    for (int ended = 0; ended < 7; ended++) {
      slots.release();
    }

    assertThat(takeAll()).isEqualTo(1);
  }
}
