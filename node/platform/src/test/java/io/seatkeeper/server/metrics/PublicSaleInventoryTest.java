package io.seatkeeper.server.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PublicSaleInventoryTest {
  @Test
  void shouldReportSignificantStockWhileAnyPlaceIsFree() {
    assertThat(new PublicSaleInventory(1, 0).hasSignificantStock(20_000)).isTrue();
  }

  @Test
  void shouldDistinguishManyHeldSeatsFromTheLastBasketsOfASale() {
    assertThat(new PublicSaleInventory(0, 19_000).hasSignificantStock(1_000)).isTrue();
    assertThat(new PublicSaleInventory(0, 40).hasSignificantStock(19_960)).isFalse();
  }

  @Test
  void shouldHaveNothingLeftWhenItIsNotOnSale() {
    assertThat(PublicSaleInventory.NONE.hasSignificantStock(0)).isFalse();
  }
}
