package io.seatkeeper.core.engine;

import static io.seatkeeper.core.engine.OrderFixture.cancel;
import static io.seatkeeper.core.engine.OrderFixture.confirm;
import static io.seatkeeper.core.engine.OrderFixture.confirmFree;
import static io.seatkeeper.core.engine.OrderFixture.fail;
import static io.seatkeeper.core.engine.OrderFixture.giveUp;
import static io.seatkeeper.core.engine.OrderFixture.paid;
import static io.seatkeeper.core.engine.OrderFixture.seat;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Caller;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.DeleteEvent;
import io.seatkeeper.core.command.Command.SwitchBehaviour;
import io.seatkeeper.core.command.OrderCode;
import io.seatkeeper.core.command.OrderCommand.CorrectOrder;
import io.seatkeeper.core.command.OrderCommand.NewPlace;
import io.seatkeeper.core.command.OrderCommand.OpenOrder;
import io.seatkeeper.core.command.OrderCommand.ShopNote;
import io.seatkeeper.core.command.OrderItem;
import io.seatkeeper.core.order.PromoCodeUsage;
import io.seatkeeper.core.outcome.Outcome.Refused;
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
  private final EngineFixture house = orders.house;
  private final int event = orders.priced("season.first");

  @BeforeEach
  void switchBehaviour() {
    house.done(new SwitchBehaviour(VersionedFeature.ORDER_ANNOTATIONS.sinceVersion()));
  }

  private Command open(String order, long token, OrderCode code, OrderItem... items) {
    long payBy = house.now + OrderFixture.PAY_MILLIS;
    return new OpenOrder(
        event, order, token, List.of(items), payBy, "idem-" + order, Caller.ORGANISER, code);
  }

  private OrderView opened(String order, long token, OrderCode code, int... seats) {
    house.done(house.hold(token, event, seats));
    house.done(open(order, token, code));
    return orders.order(event, order);
  }

  private static OrderCode limited(int mostOrders) {
    return new OrderCode("friends", mostOrders, 10, 0, List.of());
  }

  private Command withoutFees(OrderCode code) {
    house.done(house.hold(1, event, 0, 1));
    long payBy = house.now + OrderFixture.PAY_MILLIS;
    return new OpenOrder(
        event, "o1", 1, List.of(), payBy, "idem", Caller.ORGANISER, code, true, ShopNote.NONE);
  }

  @Test
  void shouldLeaveAllFeesOutAtACounter() {
    house.done(new SwitchBehaviour(VersionedFeature.FEE_WAIVERS.sinceVersion()));
    house.done(withoutFees(TENTH));

    OrderView order = orders.order(event, "o1");
    long prices = order.lines().stream().mapToLong(line -> line.price()).sum();
    assertThat(order.total()).isEqualTo(prices).isPositive();
    assertThat(order.discount()).as("the code has saved no fee").isEqualTo(prices / 9);
  }

  @Test
  void shouldLeaveNoFeesOutBeforeItsVersion() {
    house.done(new SwitchBehaviour(VersionedFeature.FEE_WAIVERS.sinceVersion() - 1));

    assertThat(house.apply(withoutFees(OrderCode.NONE)).outcome())
        .isEqualTo(new Refused(Rejection.BEHAVIOUR_TOO_OLD, "13"));
  }

  @Test
  void shouldTakePercentOffEachTicket() {
    OrderView order = opened("o1", 1, TENTH, 0, 1);

    assertThat(order.lines()).allMatch(line -> line.price() == 4500 && line.fee() == 150);
    assertThat(order.total()).isEqualTo(2 * 4650 + 200);
    assertThat(order.code()).isEqualTo("friends");
    assertThat(order.discount()).isEqualTo(1000);
    assertThat(house.view(event).codesUsed())
        .containsExactly(new PromoCodeUsage("friends", 1, 1000));
  }

  @Test
  void shouldSaveLessOncePlacesAreGivenBack() {
    house.done(new SwitchBehaviour(VersionedFeature.CAPTURING.sinceVersion()));
    opened("o1", 1, TENTH, 0, 1);
    house.done(confirm(event, "o1"));
    house.done(paid(event, "o1"));

    house.done(new CorrectOrder(event, "o1", 0, List.of(seat(event, 0, "")), List.of(), 0, 0));

    assertThat(orders.order(event, "o1").discount()).isEqualTo(500);
    assertThat(house.view(event).codesUsed())
        .containsExactly(new PromoCodeUsage("friends", 1, 500));
    house.engine.verify();
  }

  @Test
  void shouldSaveAsMuchWithAnotherPlaceAtTheSamePrice() {
    house.done(new SwitchBehaviour(VersionedFeature.CAPTURING.sinceVersion()));
    opened("o1", 1, TENTH, 0, 1);
    house.done(confirm(event, "o1"));
    house.done(paid(event, "o1"));
    NewPlace asBefore = new NewPlace(seat(event, 2, ""), 4650);

    house.done(
        new CorrectOrder(event, "o1", 0, List.of(seat(event, 0, "")), List.of(asBefore), 0, 0));

    assertThat(orders.order(event, "o1").discount()).isEqualTo(1000);
  }

  @Test
  void shouldNeverAskForMoreThanTheExactAmount() {
    assertThat(new OrderCode("a", 0, 33, 0, List.of()).discountedPrice(999, "adult"))
        .isEqualTo(669);
    assertThat(new OrderCode("a", 0, 0, 1500, List.of()).discountedPrice(999, "adult")).isZero();
  }

  @Test
  void shouldTakeAnAmountOffTheTicketTypesItIsFor() {
    OrderCode code = new OrderCode("child", 0, 0, 2000, List.of("child"));
    house.done(house.hold(1, event, 0, 1));

    house.done(open("o1", 1, code, seat(event, 0, "adult"), seat(event, 1, "child")));

    assertThat(orders.order(event, "o1").lines().getFirst().price()).isEqualTo(5000);
    assertThat(orders.order(event, "o1").lines().getLast().price()).isEqualTo(500);
  }

  @Test
  void shouldAskNoFeeForWhatBecomesFree() {
    OrderView order = opened("o1", 1, new OrderCode("press", 0, 100, 0, List.of()), 0, 1);

    assertThat(order.total()).isZero();
    assertThat(order.discount()).isEqualTo(10_500);
    house.done(confirmFree(event, "o1"));
    assertThat(house.view(event).codeUses("press")).isEqualTo(1);
  }

  @Test
  void shouldLeaveTheTicketsOfOtherEventsAsTheyAre() {
    int second = orders.priced("season.second");
    house.done(house.hold(1, event, 0));
    house.done(house.hold(1, second, 0));

    house.done(open("o1", 1, TENTH, seat(second, 0, ""), seat(event, 0, "")));

    assertThat(orders.order(event, "o1").discount()).isEqualTo(500);
    assertThat(house.view(event).codeUses("friends")).isEqualTo(1);
    assertThat(house.view(second).codesUsed()).isEmpty();
  }

  @Test
  void shouldRefuseACodeThatIsUsedUpUntilAnOrderEnds() {
    opened("o1", 1, limited(2), 0);
    opened("o2", 2, limited(2), 1);
    house.done(confirm(event, "o2"));
    house.done(house.hold(3, event, 2));
    Command third = open("o3", 3, limited(2));

    assertThat(house.refused(third, Rejection.CODE_USED_UP)).isEqualTo("friends");
    house.done(paid(event, "o2"));
    house.refused(third, Rejection.CODE_USED_UP);
    house.done(fail(event, "o1"));

    house.done(third);
    assertThat(house.view(event).codeUses("friends")).isEqualTo(2);
  }

  @Test
  void shouldGetTheUseBackFromEveryOrderThatEnds() {
    opened("cancelled", 1, limited(4), 0);
    opened("voided", 2, limited(4), 1);
    opened("returned", 3, limited(4), 2);
    opened("expired", 4, limited(4), 3);
    house.done(confirm(event, "voided"));
    house.done(confirm(event, "returned"));
    house.done(paid(event, "returned"));

    house.done(cancel(event, "cancelled"));
    house.done(giveUp(event, "voided"));
    house.done(cancel(event, "returned"));
    house.pass(OrderFixture.PAY_MILLIS);

    assertThat(house.view(event).codeUses("friends")).isZero();
    assertThat(house.view(event).codesUsed()).isEmpty();
  }

  @Test
  void shouldAnswerARepeatWithTheSameCodeOnly() {
    opened("o1", 1, limited(1), 0);

    house.done(open("o1", 1, limited(1)));
    house.refused(open("o1", 1, OrderCode.NONE), Rejection.ORDER_EXISTS);
  }

  @Test
  void shouldForgetTheCodesOfADeletedEvent() {
    int second = orders.priced("season.second");
    OrderCode free = new OrderCode("press", 0, 100, 0, List.of());
    house.done(house.hold(1, event, 0));
    house.done(house.hold(1, second, 0));
    house.done(open("o1", 1, TENTH, seat(event, 0, ""), seat(second, 0, "")));
    house.done(confirm(event, "o1"));
    house.done(paid(event, "o1"));
    opened("o2", 2, free, 1);
    house.done(confirmFree(event, "o2"));

    house.done(new DeleteEvent(event, true));
    house.done(cancel(second, "o1"));

    assertThat(house.view(second).codesUsed()).isEmpty();
  }

  @Test
  void shouldRefuseACodeThatIsNotPossible() {
    house.done(house.hold(1, event, 0));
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
      assertThat(house.refused(open("o1", 1, code), Rejection.MALFORMED_COMMAND)).isEqualTo("code");
    }
  }

  @Test
  void shouldNotKnowCodesBeforeTheSwitch() {
    OrderFixture before = new OrderFixture();
    int show = before.priced("show");
    before.house.done(before.house.hold(1, show, 0));

    assertThat(
            before.house.refused(
                new OpenOrder(
                    show, "o1", 1, List.of(), before.house.now + 9, "", Caller.ORGANISER, TENTH),
                Rejection.BEHAVIOUR_TOO_OLD))
        .isEqualTo("10");
  }
}
