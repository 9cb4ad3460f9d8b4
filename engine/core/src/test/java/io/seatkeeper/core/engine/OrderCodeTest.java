package io.seatkeeper.core.engine;

import static io.seatkeeper.core.engine.OrderFixture.cancel;
import static io.seatkeeper.core.engine.OrderFixture.confirm;
import static io.seatkeeper.core.engine.OrderFixture.confirmFree;
import static io.seatkeeper.core.engine.OrderFixture.fail;
import static io.seatkeeper.core.engine.OrderFixture.paid;
import static io.seatkeeper.core.engine.OrderFixture.seat;
import static io.seatkeeper.core.engine.OrderFixture.voidPayment;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Caller;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.DeleteEvent;
import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.command.OrderCode;
import io.seatkeeper.core.command.OrderCommand.CorrectOrder;
import io.seatkeeper.core.command.OrderCommand.NewPlace;
import io.seatkeeper.core.command.OrderCommand.OpenOrder;
import io.seatkeeper.core.command.OrderCommand.ShopNote;
import io.seatkeeper.core.command.OrderItem;
import io.seatkeeper.core.order.PromoCodeUsage;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.version.VersionedFeature;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Codes that make an order's tickets cheaper, and how many orders use them. */
final class OrderCodeTest {
  private static final OrderCode TENTH = new OrderCode("friends", 0, 10, 0, List.of());

  private final OrderFixture orders = new OrderFixture();
  private final EngineFixture shard = orders.shard;
  private final int event = orders.priced("season.first");

  @BeforeEach
  void switchFeatureVersion() {
    shard.done(new SwitchFeatureVersion(VersionedFeature.ORDER_ANNOTATIONS.sinceVersion()));
  }

  private Command open(String order, long token, OrderCode code, OrderItem... items) {
    long payBy = shard.now + OrderFixture.PAY_MILLIS;
    return new OpenOrder(
        event, order, token, List.of(items), payBy, "idem-" + order, Caller.ORGANISER, code);
  }

  private OrderView opened(String order, long token, OrderCode code, int... seats) {
    shard.done(shard.hold(token, event, seats));
    shard.done(open(order, token, code));
    return orders.order(event, order);
  }

  private static OrderCode limited(int mostOrders) {
    return new OrderCode("friends", mostOrders, 10, 0, List.of());
  }

  private Command withoutFees(OrderCode code) {
    shard.done(shard.hold(1, event, 0, 1));
    long payBy = shard.now + OrderFixture.PAY_MILLIS;
    return new OpenOrder(
        event, "o1", 1, List.of(), payBy, "idem", Caller.ORGANISER, code, true, ShopNote.NONE);
  }

  @Test
  void shouldLeaveAllFeesOutAtACounter() {
    shard.done(new SwitchFeatureVersion(VersionedFeature.FEE_WAIVERS.sinceVersion()));
    shard.done(withoutFees(TENTH));

    OrderView order = orders.order(event, "o1");
    long prices = order.lines().stream().mapToLong(line -> line.price()).sum();
    assertThat(order.total()).isEqualTo(prices).isPositive();
    assertThat(order.discount()).as("the code has saved no fee").isEqualTo(prices / 9);
  }

  @Test
  void shouldLeaveNoFeesOutBeforeItsVersion() {
    shard.done(new SwitchFeatureVersion(VersionedFeature.FEE_WAIVERS.sinceVersion() - 1));

    assertThat(shard.apply(withoutFees(OrderCode.NONE)).outcome())
        .isEqualTo(new Rejected(Rejection.BEHAVIOUR_TOO_OLD, "13"));
  }

  @Test
  void shouldTakePercentOffEachTicket() {
    OrderView order = opened("o1", 1, TENTH, 0, 1);

    assertThat(order.lines()).allMatch(line -> line.price() == 4500 && line.fee() == 150);
    assertThat(order.total()).isEqualTo(2 * 4650 + 200);
    assertThat(order.code()).isEqualTo("friends");
    assertThat(order.discount()).isEqualTo(1000);
    assertThat(shard.view(event).codesUsed())
        .containsExactly(new PromoCodeUsage("friends", 1, 1000));
  }

  @Test
  void shouldReduceTheDiscountWhenPlacesAreReturned() {
    shard.done(new SwitchFeatureVersion(VersionedFeature.CAPTURING.sinceVersion()));
    opened("o1", 1, TENTH, 0, 1);
    shard.done(confirm(event, "o1"));
    shard.done(paid(event, "o1"));

    shard.done(new CorrectOrder(event, "o1", 0, List.of(seat(event, 0, "")), List.of(), 0, 0));

    assertThat(orders.order(event, "o1").discount()).isEqualTo(500);
    assertThat(shard.view(event).codesUsed())
        .containsExactly(new PromoCodeUsage("friends", 1, 500));
    shard.engine.verify();
  }

  @Test
  void shouldKeepTheDiscountForAnotherPlaceAtTheSamePrice() {
    shard.done(new SwitchFeatureVersion(VersionedFeature.CAPTURING.sinceVersion()));
    opened("o1", 1, TENTH, 0, 1);
    shard.done(confirm(event, "o1"));
    shard.done(paid(event, "o1"));
    NewPlace asBefore = new NewPlace(seat(event, 2, ""), 4650);

    shard.done(
        new CorrectOrder(event, "o1", 0, List.of(seat(event, 0, "")), List.of(asBefore), 0, 0));

    assertThat(orders.order(event, "o1").discount()).isEqualTo(1000);
  }

  @Test
  void shouldNeverChargeMoreThanTheExactAmount() {
    assertThat(new OrderCode("a", 0, 33, 0, List.of()).discountedPrice(999, "adult"))
        .isEqualTo(669);
    assertThat(new OrderCode("a", 0, 0, 1500, List.of()).discountedPrice(999, "adult")).isZero();
  }

  @Test
  void shouldTakeAnAmountOffTheTicketTypesItIsFor() {
    OrderCode code = new OrderCode("child", 0, 0, 2000, List.of("child"));
    shard.done(shard.hold(1, event, 0, 1));

    shard.done(open("o1", 1, code, seat(event, 0, "adult"), seat(event, 1, "child")));

    assertThat(orders.order(event, "o1").lines().getFirst().price()).isEqualTo(5000);
    assertThat(orders.order(event, "o1").lines().getLast().price()).isEqualTo(500);
  }

  @Test
  void shouldChargeNoFeeForATicketThatBecomesFree() {
    OrderView order = opened("o1", 1, new OrderCode("press", 0, 100, 0, List.of()), 0, 1);

    assertThat(order.total()).isZero();
    assertThat(order.discount()).isEqualTo(10_500);
    shard.done(confirmFree(event, "o1"));
    assertThat(shard.view(event).codeUses("press")).isEqualTo(1);
  }

  @Test
  void shouldLeaveTheTicketsOfOtherEventsAsTheyAre() {
    int second = orders.priced("season.second");
    shard.done(shard.hold(1, event, 0));
    shard.done(shard.hold(1, second, 0));

    shard.done(open("o1", 1, TENTH, seat(second, 0, ""), seat(event, 0, "")));

    assertThat(orders.order(event, "o1").discount()).isEqualTo(500);
    assertThat(shard.view(event).codeUses("friends")).isEqualTo(1);
    assertThat(shard.view(second).codesUsed()).isEmpty();
  }

  @Test
  void shouldRejectACodeThatIsUsedUpUntilAnOrderEnds() {
    opened("o1", 1, limited(2), 0);
    opened("o2", 2, limited(2), 1);
    shard.done(confirm(event, "o2"));
    shard.done(shard.hold(3, event, 2));
    Command third = open("o3", 3, limited(2));

    assertThat(shard.rejected(third, Rejection.CODE_USED_UP)).isEqualTo("friends");
    shard.done(paid(event, "o2"));
    shard.rejected(third, Rejection.CODE_USED_UP);
    shard.done(fail(event, "o1"));

    shard.done(third);
    assertThat(shard.view(event).codeUses("friends")).isEqualTo(2);
  }

  @Test
  void shouldReleaseTheCodeUseOfEveryOrderThatEnds() {
    opened("cancelled", 1, limited(4), 0);
    opened("voided", 2, limited(4), 1);
    opened("returned", 3, limited(4), 2);
    opened("expired", 4, limited(4), 3);
    shard.done(confirm(event, "voided"));
    shard.done(confirm(event, "returned"));
    shard.done(paid(event, "returned"));

    shard.done(cancel(event, "cancelled"));
    shard.done(voidPayment(event, "voided"));
    shard.done(cancel(event, "returned"));
    shard.advance(OrderFixture.PAY_MILLIS);

    assertThat(shard.view(event).codeUses("friends")).isZero();
    assertThat(shard.view(event).codesUsed()).isEmpty();
  }

  @Test
  void shouldAcceptARepeatOnlyWithTheSameCode() {
    opened("o1", 1, limited(1), 0);

    shard.done(open("o1", 1, limited(1)));
    shard.rejected(open("o1", 1, OrderCode.NONE), Rejection.ORDER_EXISTS);
  }

  @Test
  void shouldPurgeTheCodesOfADeletedEvent() {
    int second = orders.priced("season.second");
    OrderCode free = new OrderCode("press", 0, 100, 0, List.of());
    shard.done(shard.hold(1, event, 0));
    shard.done(shard.hold(1, second, 0));
    shard.done(open("o1", 1, TENTH, seat(event, 0, ""), seat(second, 0, "")));
    shard.done(confirm(event, "o1"));
    shard.done(paid(event, "o1"));
    opened("o2", 2, free, 1);
    shard.done(confirmFree(event, "o2"));

    shard.done(new DeleteEvent(event, true));
    shard.done(cancel(second, "o1"));

    assertThat(shard.view(second).codesUsed()).isEmpty();
  }

  @Test
  void shouldRejectAnInvalidCode() {
    shard.done(shard.hold(1, event, 0));
    List<OrderCode> wrong =
        List.of(
            new OrderCode("", 0, 10, 0, List.of()),
            new OrderCode("x".repeat(65), 0, 10, 0, List.of()),
            new OrderCode("a", -1, 10, 0, List.of()),
            new OrderCode("a", 0, 101, 0, List.of()),
            new OrderCode("a", 0, -1, 0, List.of()),
            new OrderCode("a", 0, 0, -1, List.of()),
            new OrderCode("a", 0, 10, 10, List.of()));

    for (OrderCode code : wrong) {
      assertThat(shard.rejected(open("o1", 1, code), Rejection.MALFORMED_COMMAND))
          .isEqualTo("code");
    }
  }

  @Test
  void shouldRejectCodesAtAnOlderFeatureVersion() {
    OrderFixture before = new OrderFixture();
    int show = before.priced("show");
    before.shard.done(before.shard.hold(1, show, 0));

    assertThat(
            before.shard.rejected(
                new OpenOrder(
                    show, "o1", 1, List.of(), before.shard.now + 9, "", Caller.ORGANISER, TENTH),
                Rejection.BEHAVIOUR_TOO_OLD))
        .isEqualTo("10");
  }
}
