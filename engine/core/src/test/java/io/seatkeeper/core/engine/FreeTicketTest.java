package io.seatkeeper.core.engine;

import static io.seatkeeper.core.engine.OrderFixture.seat;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Command.SetPrices;
import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.command.OrderItem;
import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.command.Prices.Price;
import io.seatkeeper.core.version.VersionedFeature;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Children get in free beside paying adults: fees are for what is sold. */
final class FreeTicketTest {
  private static final int ADULT = 5000;
  private static final int TICKET_FEE = 150;
  private static final int ORDER_FEE = 200;

  private final OrderFixture orders = new OrderFixture();
  private final EngineFixture shard = orders.shard;
  private final int event = orders.priced("show");

  FreeTicketTest() {
    Prices prices = OrderFixture.PRICES;
    shard.done(
        new SetPrices(
            event,
            new Prices(
                prices.currency(),
                TICKET_FEE,
                ORDER_FEE,
                prices.ticketTypes(),
                List.of(new Price("front", "adult", ADULT), new Price("front", "child", 0)))));
  }

  private long total(String order, OrderItem... items) {
    for (OrderItem item : items) {
      shard.done(shard.hold(1, event, item.object()));
    }
    shard.done(orders.open(event, order, 1, items));
    return orders.order(event, order).total();
  }

  @Test
  void shouldChargeNoFeeForAFreeTicket() {
    shard.done(new SwitchFeatureVersion(VersionedFeature.FREE_TICKETS.sinceVersion()));

    assertThat(total("o", seat(event, 0, "adult"), seat(event, 1, "child")))
        .isEqualTo(ADULT + TICKET_FEE + ORDER_FEE);
  }

  @Test
  void shouldGiveFreeTicketsAwayWithoutAnyFee() {
    shard.done(new SwitchFeatureVersion(VersionedFeature.FREE_TICKETS.sinceVersion()));

    assertThat(total("o", seat(event, 0, "child"))).isZero();
    shard.done(OrderFixture.confirmFree(event, "o"));
  }

  @Test
  void shouldKeepTheOldFeeRuleAtAnOlderFeatureVersion() {
    assertThat(total("o", seat(event, 0, "child"))).isEqualTo(TICKET_FEE + ORDER_FEE);
  }
}
