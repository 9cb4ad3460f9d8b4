package io.seatkeeper.server.budget;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class BodyBudgetTest {
  private static final int MIB = 1024 * 1024;

  private final BodyBudget budget = new BodyBudget(4 * MIB);

  @Test
  void shouldReserveRoomForPurchasesDespiteLargeBodies() {
    assertThat(budget.tryAcquire(0, MIB)).isTrue();
    assertThat(budget.tryAcquire(0, MIB)).isTrue();
    assertThat(budget.tryAcquire(0, MIB)).isFalse();

    for (int purchase = 0; purchase < 100; purchase++) {
      assertThat(budget.tryAcquire(0, 10_000)).isTrue();
    }
    assertThat(budget.rejections()).isEqualTo(1);
  }

  @Test
  void shouldRegainItsFullBudgetOnceAllIsReleased() {
    for (int turn = 0; turn < 100; turn++) {
      long taken = 0;
      while (budget.tryAcquire(taken, 50_000)) {
        taken += 50_000;
      }
      assertThat(taken).isBetween(2L * MIB, 2L * MIB + BodyBudget.BEGINNING_BYTES);

      budget.release(taken);
    }
  }
}
