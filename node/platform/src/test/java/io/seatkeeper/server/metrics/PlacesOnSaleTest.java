package io.seatkeeper.server.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PlacesOnSaleTest {
  @Test
  void shouldHaveMuchLeftWhileAnythingIsFree() {
    assertThat(new PlacesOnSale(1, 0).isMuchLeft(20_000)).isTrue();
  }

  @Test
  void shouldTellManyHeldSeatsFromTheLastBasketsOfAGoodSale() {
    assertThat(new PlacesOnSale(0, 19_000).isMuchLeft(1_000)).isTrue();
    assertThat(new PlacesOnSale(0, 40).isMuchLeft(19_960)).isFalse();
  }

  @Test
  void shouldHaveNothingLeftWhenItIsNotOnSale() {
    assertThat(PlacesOnSale.NONE.isMuchLeft(0)).isFalse();
  }
}
