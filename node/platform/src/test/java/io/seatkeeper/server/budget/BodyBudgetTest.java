package io.seatkeeper.server.budget;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class BodyBudgetTest {
  private static final int MIB = 1024 * 1024;

  private final BodyBudget budget = new BodyBudget(4 * MIB);

  @Test
  void shouldLeavePurchasesRoomWhateverLargeBodiesTake() {
    assertThat(budget.take(0, MIB)).isTrue();
    assertThat(budget.take(0, MIB)).isTrue();
    assertThat(budget.take(0, MIB)).isFalse();

    for (int purchase = 0; purchase < 100; purchase++) {
      assertThat(budget.take(0, 10_000)).isTrue();
    }
    assertThat(budget.refused()).isEqualTo(1);
  }

  @Test
  void shouldHaveAllAgainOnceAllIsGivenBack() {
    for (int turn = 0; turn < 100; turn++) {
      long taken = 0;
      while (budget.take(taken, 50_000)) {
        taken += 50_000;
      }
      assertThat(taken).isBetween(2L * MIB, 2L * MIB + BodyBudget.BEGINNING_BYTES);

      budget.giveBack(taken);
    }
  }
}
