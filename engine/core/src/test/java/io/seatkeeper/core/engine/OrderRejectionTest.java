package io.seatkeeper.core.engine;

import static io.seatkeeper.core.engine.OrderFixture.cancel;
import static io.seatkeeper.core.engine.OrderFixture.confirm;
import static io.seatkeeper.core.engine.OrderFixture.fail;
import static io.seatkeeper.core.engine.OrderFixture.refunded;
import static io.seatkeeper.core.engine.OrderFixture.seat;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Caller;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.ExtendToken;
import io.seatkeeper.core.command.Command.SetPrices;
import io.seatkeeper.core.command.Command.UpdateEvent;
import io.seatkeeper.core.command.EventSettings;
import io.seatkeeper.core.command.OrderCommand.ConfirmOrder;
import io.seatkeeper.core.command.OrderCommand.OpenOrder;
import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.command.Prices.Price;
import io.seatkeeper.core.command.SettingsChange;
import io.seatkeeper.core.outcome.Outcome.TokenExtended;
import io.seatkeeper.core.outcome.Rejection;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The reasons for which prices, orders and extensions are rejected. */
class OrderRejectionTest {
  private final OrderFixture orders = new OrderFixture();
  private final EngineFixture shard = orders.shard;
  private final int event = orders.priced("show");

  static Stream<Prices> impossiblePrices() {
    Prices good = OrderFixture.PRICES;
    Price twice = good.prices().getFirst();
    return Stream.of(
        new Prices("eur", 0, 0, good.ticketTypes(), good.prices()),
        new Prices("EUR", -1, 0, good.ticketTypes(), good.prices()),
        new Prices("EUR", 0, Limits.AMOUNT + 1, good.ticketTypes(), good.prices()),
        new Prices("EUR", 0, 0, List.of(), List.of()),
        new Prices("", 0, 5, List.of(), List.of()),
        new Prices("EUR", 0, 0, good.ticketTypes(), List.of(new Price("front", "dog", 1))),
        new Prices("EUR", 0, 0, good.ticketTypes(), List.of(new Price("moon", "adult", 1))),
        new Prices("EUR", 0, 0, good.ticketTypes(), List.of(new Price("front", "adult", -1))),
        new Prices("EUR", 0, 0, good.ticketTypes(), List.of(twice, twice)));
  }

  @ParameterizedTest
  @MethodSource("impossiblePrices")
  void shouldRejectImpossiblePrices(Prices prices) {
    shard.rejected(new SetPrices(event, prices), Rejection.PRICES_NOT_POSSIBLE);
  }

  @Test
  void shouldRejectOrderCommandsAtAnOlderFeatureVersion() {
    EngineFixture old = new EngineFixture();
    int show = old.event("show");

    for (Command command :
        List.of(
            new SetPrices(show, OrderFixture.PRICES),
            new ExtendToken(1, 5),
            orders.open(show, "o1", 1),
            cancel(show, "o1"))) {
      assertThat(old.rejected(command, Rejection.BEHAVIOUR_TOO_OLD)).isEqualTo("3");
    }
  }

  @Test
  void shouldRejectPlacesThatTheTokenDoesNotHold() {
    shard.done(shard.hold(1, event, 0));

    shard.rejected(orders.open(event, "o1", 2), Rejection.TOKEN_EXPIRED);
    shard.rejected(orders.open(event, "o1", 1, seat(event, 1, "")), Rejection.NOT_HELD_BY_TOKEN);
    shard.rejected(
        orders.open(event, "o1", 1, seat(event, 0, ""), seat(event, 0, "child")),
        Rejection.OBJECT_REPEATED);
    shard.rejected(
        orders.open(event, "o1", 1, seat(event, 0, ""), seat(99, 0, "")), Rejection.EVENT_UNKNOWN);
    shard.rejected(orders.open(99, "o1", 1), Rejection.EVENT_UNKNOWN);
  }

  @Test
  void shouldRejectATicketTypeWithoutAPrice() {
    shard.done(shard.hold(1, event, 6));

    assertThat(
            shard.rejected(
                orders.open(event, "o1", 1, seat(event, 6, "child")),
                Rejection.TICKET_TYPE_NOT_OFFERED))
        .isEqualTo("B-1");
  }

  @Test
  void shouldRejectTwoCurrenciesInOneOrder() {
    int swiss = shard.event("show.swiss");
    Prices francs =
        new Prices("CHF", 0, 0, OrderFixture.PRICES.ticketTypes(), OrderFixture.PRICES.prices());
    shard.done(new SetPrices(swiss, francs));
    shard.done(shard.hold(1, event, 0));
    shard.done(shard.hold(1, swiss, 0));

    assertThat(shard.rejected(orders.open(event, "o1", 1), Rejection.CURRENCIES_DIFFER))
        .isEqualTo("show.swiss");
  }

  @Test
  void shouldRejectADeadlineThatIsPastOrTooFar() {
    shard.done(shard.hold(1, event, 0));

    shard.rejected(openUntil(shard.now), Rejection.MALFORMED_COMMAND);
    shard.rejected(
        openUntil(shard.now + EventSettings.DEFAULT.maxHoldMillis() + 1),
        Rejection.TOKEN_LEASE_TOO_LONG);
  }

  private Command openUntil(long payBy) {
    return new OpenOrder(event, "o1", 1, List.of(), payBy, "", Caller.ORGANISER);
  }

  @Test
  void shouldRejectInvalidStateTransitions() {
    orders.openTwoSeats(event, "o1", 1, 0, 1);

    shard.rejected(new ConfirmOrder(event, "o1", ""), Rejection.PAYMENT_NEEDED);
    shard.rejected(refunded(event, "o1"), Rejection.REFUND_NOT_DUE);
    shard.rejected(confirm(event, "unknown"), Rejection.ORDER_UNKNOWN);
    shard.rejected(new ConfirmOrder(event, "o1", "x".repeat(129)), Rejection.MALFORMED_COMMAND);
    shard.done(confirm(event, "o1"));
    shard.rejected(fail(event, "o1"), Rejection.ORDER_STEP_NOT_POSSIBLE);
  }

  @Test
  void shouldBoundTheOrdersOfOneToken() {
    shard.done(shard.hold(1, event, 0));
    for (int order = 1; order <= Limits.ORDERS_PER_TOKEN; order++) {
      shard.done(orders.open(event, "o" + order, 1));
      shard.done(fail(event, "o" + order));
    }

    shard.rejected(orders.open(event, "more", 1), Rejection.TOKEN_ORDERS_USED_UP);
  }

  @Test
  void shouldExtendATokenAsOftenAndAsLongAsItsEventsAllow() {
    shard.done(
        new UpdateEvent(
            event,
            null,
            new SettingsChange.Builder().maxExtensions(2).maxExtendedMillis(25_000L).build()));
    shard.done(shard.hold(1, event, 0));
    long deadline = shard.now + EngineFixture.HOLD_MILLIS;

    assertThat(shard.done(new ExtendToken(1, deadline - 5)))
        .isEqualTo(new TokenExtended(1, deadline));
    shard.done(new ExtendToken(1, deadline + 10_000));
    shard.rejected(new ExtendToken(1, deadline + 25_001), Rejection.TOKEN_LIFE_USED_UP);
    shard.done(new ExtendToken(1, deadline + 20_000));
    shard.rejected(new ExtendToken(1, deadline + 21_000), Rejection.TOKEN_EXTENSIONS_USED_UP);

    shard.advance(EngineFixture.HOLD_MILLIS + 19_999);
    assertThat(shard.statusOf(event, 0)).isEqualTo("held");
    shard.advance(1);
    assertThat(shard.statusOf(event, 0)).isEqualTo("free");
    shard.rejected(new ExtendToken(1, deadline + 90_000), Rejection.TOKEN_EXPIRED);
  }

  @Test
  void shouldCountOrderedPlacesAgainstABuyersLimit() {
    shard.done(new UpdateEvent(event, null, new SettingsChange.Builder().purchaseLimit(2).build()));
    orders.openTwoSeats(event, "o1", 1, 0, 1);

    shard.rejected(shard.hold(1, event, 2), Rejection.PURCHASE_LIMIT_EXCEEDED);
    shard.done(confirm(event, "o1"));
    shard.rejected(shard.hold(1, event, 2), Rejection.PURCHASE_LIMIT_EXCEEDED);
    shard.done(cancel(event, "o1"));
    shard.done(shard.hold(1, event, 2));
  }
}
