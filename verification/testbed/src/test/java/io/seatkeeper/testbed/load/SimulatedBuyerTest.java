package io.seatkeeper.testbed.load;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SimulatedBuyerTest {
  private static final String STARTED = "{\"order\":{\"order\":\"A1\",\"key\":\"k9\"}}";

  @Test
  void shouldShowTheOrdersKeyOnlyWithThePublicKey() {
    assertThat(paymentOf(SimulatedBuyer.withPublicKey("gala", "id")))
        .startsWith("POST /v1/events/gala/orders/A1/payment ")
        .contains("\"key\":\"k9\"");
    assertThat(paymentOf(SimulatedBuyer.withSecretKey("gala", "id"))).doesNotContain("k9");
  }

  @Test
  void shouldGiveEachRequestItsOwnIdempotencyKey() {
    SimulatedBuyer buyer = SimulatedBuyer.withSecretKey("gala", "id");
    SeatChoice seats = SeatChoice.bestAvailable(2);

    assertThat(buyer.hold(seats).idempotencyKey()).isNotEqualTo(buyer.hold(seats).idempotencyKey());
  }

  @Test
  void shouldFindNoOrderInARejection() {
    SimulatedBuyer buyer = SimulatedBuyer.withSecretKey("gala", "id");

    assertThat(buyer.readOrder("{\"code\":\"OBJECT_NOT_FREE\"}")).isFalse();
  }

  private static String paymentOf(SimulatedBuyer buyer) {
    assertThat(buyer.readOrder(STARTED)).isTrue();
    return UTF_8.decode(buyer.payWithTestCard("{}").encode("")).toString();
  }
}
