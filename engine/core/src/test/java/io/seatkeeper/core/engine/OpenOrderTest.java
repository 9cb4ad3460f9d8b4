package io.seatkeeper.core.engine;

import static io.seatkeeper.core.engine.EngineFixture.AREA;
import static io.seatkeeper.core.engine.EngineFixture.releaseHeld;
import static io.seatkeeper.core.engine.OrderFixture.seat;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Caller;
import io.seatkeeper.core.command.Command.ExtendToken;
import io.seatkeeper.core.command.Command.SetSaleState;
import io.seatkeeper.core.command.EventSettings;
import io.seatkeeper.core.command.OrderCommand.OpenOrder;
import io.seatkeeper.core.command.OrderItem;
import io.seatkeeper.core.command.SaleState;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.outcome.Outcome.OrderOpened;
import io.seatkeeper.core.outcome.Outcome.SaleStateSet;
import io.seatkeeper.core.outcome.Outcome.TokenExtended;
import io.seatkeeper.core.outcome.Rejection;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Opening orders, and what lengthens a token's life: what is named, what is repeated, how far. */
class OpenOrderTest {
  private static final long MAX_HOLD_MILLIS = EventSettings.DEFAULT.maxHoldMillis();

  private final OrderFixture orders = new OrderFixture();
  private final EngineFixture shard = orders.shard;
  private final int event = orders.priced("show.first");
  private final int second = orders.priced("show.second");

  OpenOrderTest() {
    shard.now = 1000;
  }

  private OpenOrder order(String reference, long token, String idempotencyId, OrderItem... items) {
    long payBy = shard.now + OrderFixture.PAY_MILLIS;
    return new OpenOrder(
        event, reference, token, List.of(items), payBy, idempotencyId, Caller.ORGANISER);
  }

  /** Items that differ from one adult at seat 0 and two at the area in one thing each. */
  static List<List<OrderItem>> others() {
    OrderItem seat = new OrderItem(1, 0, 1, "adult");
    OrderItem area = new OrderItem(1, AREA, 2, "");
    return List.of(
        List.of(seat),
        List.of(area, seat),
        List.of(new OrderItem(2, 0, 1, "adult"), area),
        List.of(new OrderItem(1, 1, 1, "adult"), area),
        List.of(new OrderItem(1, 0, 1, "child"), area),
        List.of(seat, new OrderItem(1, AREA, 1, "")),
        List.of(seat, area, new OrderItem(1, 1, 1, "")));
  }

  @Test
  void shouldAcceptAReopeningWithTheSameItems() {
    shard.done(shard.hold(1, event, 0));
    shard.done(shard.holdArea(1, event, 2));
    OrderItem area = new OrderItem(event, AREA, 2, "");
    OrderOpened opened =
        (OrderOpened) shard.done(order("o1", 1, "i", seat(event, 0, "adult"), area));

    assertThat(shard.done(order("o1", 1, "i", seat(event, 0, "adult"), area))).isEqualTo(opened);
    assertThat(shard.done(order("o1", 1, "i", seat(event, 0, ""), area)))
        .as("the first ticket type need not be named")
        .isEqualTo(opened);
    assertThat(shard.done(order("o1", 1, "i"))).as("nothing named").isEqualTo(opened);
  }

  @ParameterizedTest
  @MethodSource("others")
  void shouldRejectAReopeningWithOtherItems(List<OrderItem> items) {
    assertThat(event).isEqualTo(1);
    shard.done(shard.hold(1, event, 0));
    shard.done(shard.holdArea(1, event, 2));
    shard.done(order("o1", 1, "i", seat(event, 0, "adult"), new OrderItem(event, AREA, 2, "")));

    shard.rejected(order("o1", 1, "i", items.toArray(OrderItem[]::new)), Rejection.ORDER_EXISTS);
  }

  @Test
  void shouldRejectAReopeningByAnotherTokenOrUnderAnotherId() {
    shard.done(shard.hold(1, event, 0));
    shard.done(shard.hold(2, event, 1));
    shard.done(order("o1", 1, "i"));

    shard.rejected(order("o1", 2, "i"), Rejection.ORDER_EXISTS);
    shard.rejected(order("o1", 1, "j"), Rejection.ORDER_EXISTS);
    shard.done(OrderFixture.fail(event, "o1"));
    assertThat(shard.rejected(order("o1", 1, "i"), Rejection.ORDER_ENDED)).isEqualTo("FAILED");
  }

  @Test
  void shouldRejectAMalformedOrder() {
    shard.done(shard.hold(1, event, 0));

    assertThat(shard.rejected(order("", 1, ""), Rejection.MALFORMED_COMMAND)).isEqualTo("order");
    assertThat(shard.rejected(order("o".repeat(65), 1, ""), Rejection.MALFORMED_COMMAND))
        .isEqualTo("order");
    assertThat(shard.rejected(order("o", 0, ""), Rejection.MALFORMED_COMMAND)).isEqualTo("token");
    assertThat(shard.rejected(order("o", 1, "i".repeat(129)), Rejection.MALFORMED_COMMAND))
        .isEqualTo("idempotencyId");
    assertThat(
            shard.rejected(
                order("o", 1, "", new OrderItem(event, 0, 0, "")), Rejection.QUANTITY_INVALID))
        .isEqualTo("0");
    shard.done(order("o".repeat(64), 1, "i".repeat(128)));
  }

  @Test
  void shouldAcceptAtMostAHundredItems() {
    shard.done(shard.hold(1, event, 0));
    OrderItem item = seat(event, 0, "");

    shard.rejected(
        order("o", 1, "", Collections.nCopies(100, item).toArray(OrderItem[]::new)),
        Rejection.OBJECT_REPEATED);
    shard.rejected(
        order("o", 1, "", Collections.nCopies(101, item).toArray(OrderItem[]::new)),
        Rejection.TOO_MANY_OBJECTS);
  }

  @Test
  void shouldRejectAnEmptyOrderOrOneOfOtherEvents() {
    int stranger = orders.priced("stranger");
    shard.done(shard.hold(1, event, 0));
    shard.done(shard.hold(1, stranger, 0));

    assertThat(shard.rejected(order("o", 1, "", seat(second, 0, "")), Rejection.MALFORMED_COMMAND))
        .isEqualTo("event");
    assertThat(
            shard.rejected(
                order("o", 1, "", seat(event, 0, ""), seat(stranger, 0, "")),
                Rejection.EVENTS_IN_DIFFERENT_GROUPS))
        .isEqualTo("stranger");
    shard.rejected(order("o", 1, "", seat(event, 99, "")), Rejection.OBJECT_UNKNOWN);
    shard.done(releaseHeld(1, Selection.of(event, 0)));
    shard.rejected(order("o", 1, ""), Rejection.NOTHING_SELECTED);
  }

  @Test
  void shouldSumTheOrderedQuantitiesOfAnArea() {
    shard.done(shard.holdArea(1, event, 3));
    OrderItem one = new OrderItem(event, AREA, 1, "");
    OrderItem two = new OrderItem(event, AREA, 2, "adult");
    OrderItem three = new OrderItem(event, AREA, 3, "adult");

    shard.rejected(order("o", 1, "", one, three), Rejection.NOT_HELD_BY_TOKEN);
    shard.rejected(order("o", 1, "", two, two), Rejection.OBJECT_REPEATED);
    shard.done(order("o", 1, "", one, two));
  }

  @Test
  void shouldGiveAsLongToPayAsTheEventAllows() {
    shard.done(shard.hold(1, event, 0));
    OpenOrder usual = order("o", 1, "");

    shard.rejected(until(usual, shard.now + MAX_HOLD_MILLIS + 1), Rejection.TOKEN_LEASE_TOO_LONG);
    shard.done(until(usual, shard.now + MAX_HOLD_MILLIS));
  }

  private static OpenOrder until(OpenOrder order, long payByLogMillis) {
    return new OpenOrder(
        order.event(),
        order.order(),
        order.token(),
        order.items(),
        payByLogMillis,
        order.idempotencyId(),
        order.caller());
  }

  @Test
  void shouldExtendATokenThatHoldsNothingByTheUsualRules() {
    shard.rejected(new ExtendToken(0, 5000), Rejection.MALFORMED_COMMAND);
    shard.rejected(new ExtendToken(1, 5000), Rejection.TOKEN_EXPIRED);
    shard.done(shard.hold(1, event, 0));
    shard.done(releaseHeld(1, Selection.of(event, 0)));
    long deadline = shard.now + EngineFixture.HOLD_MILLIS;
    long life = EventSettings.DEFAULT.maxExtendedMillis();

    assertThat(shard.done(new ExtendToken(1, deadline))).isEqualTo(new TokenExtended(1, deadline));
    shard.rejected(
        new ExtendToken(1, shard.now + MAX_HOLD_MILLIS + 1), Rejection.TOKEN_LEASE_TOO_LONG);
    shard.rejected(new ExtendToken(1, deadline + life + 1), Rejection.TOKEN_LIFE_USED_UP);
    assertThat(shard.done(new ExtendToken(1, deadline + life)))
        .isEqualTo(new TokenExtended(1, deadline + life));
    shard.rejected(new ExtendToken(1, deadline + life + 1), Rejection.TOKEN_LIFE_USED_UP);
  }

  @Test
  void shouldExtendATokenByTheRulesOfEveryEventItHolds() {
    int strict = shard.event("strict", new EventSettings(0, 100, EngineFixture.HOLD_MILLIS + 5));
    shard.done(shard.hold(1, event, 0));
    shard.done(shard.hold(1, strict, 0));
    long deadline = shard.now + EngineFixture.HOLD_MILLIS;

    assertThat(shard.rejected(new ExtendToken(1, deadline + 6), Rejection.TOKEN_LEASE_TOO_LONG))
        .isEqualTo("strict");
    shard.done(new ExtendToken(1, deadline + 5));
  }

  @Test
  void shouldAcceptSettingTheCurrentSaleStateAgain() {
    assertThat(shard.done(new SetSaleState(event, SaleState.ON_SALE)))
        .isEqualTo(new SaleStateSet(event, SaleState.ON_SALE));
    shard.rejected(new SetSaleState(99, SaleState.PAUSED), Rejection.EVENT_UNKNOWN);
  }
}
