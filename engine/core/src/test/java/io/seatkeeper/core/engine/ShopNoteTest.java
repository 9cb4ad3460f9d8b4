package io.seatkeeper.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Caller;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.command.OrderCode;
import io.seatkeeper.core.command.OrderCommand.OpenOrder;
import io.seatkeeper.core.command.OrderCommand.ShopNote;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.version.VersionedFeature;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a shop says of its order, and the orders of one basket. */
final class ShopNoteTest {
  private static final ShopNote BASKET = new ShopNote("cart-17", "customer=4711", "b1");

  private final OrderFixture orders = new OrderFixture();
  private final EngineFixture shard = orders.shard;
  private final int first = orders.priced("first");
  private final int second = orders.priced("second");

  @BeforeEach
  void hold() {
    shard.done(new SwitchFeatureVersion(VersionedFeature.SHOP_NOTES.sinceVersion()));
    shard.done(shard.hold(1, first, 0));
    shard.done(shard.hold(1, second, 0));
  }

  private Command open(int event, String order, ShopNote note) {
    long payBy = shard.now + OrderFixture.PAY_MILLIS;
    return new OpenOrder(
        event, order, 1, List.of(), payBy, order, Caller.ORGANISER, OrderCode.NONE, false, note);
  }

  @Test
  void shouldOpenAnOrderOfABasketInEachGroup() {
    shard.done(open(first, "o1", BASKET));
    shard.done(open(second, "o2", BASKET));

    assertThat(orders.order(first, "o1").annotations().note()).isEqualTo(BASKET);
    assertThat(orders.order(second, "o2").annotations().note()).isEqualTo(BASKET);
    assertThat(shard.restored().view(second).token(0)).isEqualTo(1);
  }

  @Test
  void shouldOpenNoOtherOrderBesideABasket() {
    shard.done(open(first, "o1", BASKET));

    shard.rejected(open(first, "o2", BASKET), Rejection.ORDER_STILL_OPEN);
    shard.rejected(open(second, "o2", new ShopNote("", "", "b2")), Rejection.ORDER_STILL_OPEN);
    shard.rejected(open(second, "o2", ShopNote.NONE), Rejection.ORDER_STILL_OPEN);
  }

  @Test
  void shouldRejectANoteThatIsTooLong() {
    String text = "x".repeat(Limits.METADATA_CHARACTERS + 1);

    for (ShopNote note :
        List.of(
            new ShopNote(text, "", ""), new ShopNote("", text, ""), new ShopNote("", "", text))) {
      shard.rejected(open(first, "o1", note), Rejection.MALFORMED_COMMAND);
    }
  }
}
