package io.seatkeeper.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Command.SetPrices;
import io.seatkeeper.core.command.ObjectUpdate;
import io.seatkeeper.core.command.OrderCommand.CorrectOrder;
import io.seatkeeper.core.command.OrderCommand.NewPlace;
import io.seatkeeper.core.command.OrderCommand.TicketAction;
import io.seatkeeper.core.command.OrderItem;
import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.command.Prices.Price;
import io.seatkeeper.core.command.Prices.TicketType;
import io.seatkeeper.core.command.Prices.Tier;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.command.WaitingListCommand;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.version.VersionedFeature;
import io.seatkeeper.core.waitinglist.WaitingListEntry.Status;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Returned tickets and waiting list offers, where they meet tiers, staff and checkouts. */
final class ReturnClaimTest {

  private final ResaleFixture show =
      new ResaleFixture(VersionedFeature.RETURN_CLAIMS.sinceVersion());
  private final EngineFixture shard = show.shard;
  private final int event = show.event;

  private void tiers(int adult, int late) {
    shard.done(
        new SetPrices(
            event,
            new Prices(
                "EUR",
                0,
                0,
                List.of(
                    new TicketType("adult", "Early", new Tier(adult, 0, 0, "")),
                    new TicketType("late", "Late", new Tier(late, 0, 0, "adult"))),
                List.of(new Price("front", "adult", 800), new Price("front", "late", 1200)))));
  }

  private void offerSeat() {
    show.sell("seller", 0);
    shard.done(show.offering("seller", 0));
  }

  private String ticket(String order) {
    OrderLine line = show.order(order).lines().getFirst();
    return line.ticketType() + " " + line.price();
  }

  /** Two seats are sold, and with them all tiers. A fan waits, and the second buyer cancels. */
  private void offerLastTicketOfTier() {
    tiers(1, 1);
    show.sell("first", 0);
    show.sell("second", 1);
    show.join(1, 1);
    shard.done(OrderFixture.cancel(event, "second"));
  }

  @Test
  void shouldCountAnOfferedTicketTowardsItsTier() {
    tiers(1, 5);
    offerSeat();

    show.open("other", 1);

    assertThat(ticket("other")).isEqualTo("late 1200");
  }

  @Test
  void shouldSellAReturnedSeatAtItsSellersPriceOnceAllTiersAreSoldOut() {
    tiers(1, 1);
    offerSeat();
    show.sell("last", 1);

    show.sell("buyer", 0);

    assertThat(ticket("buyer")).isEqualTo("adult 800");
    assertThat(shard.view(event).ticketsOrdered("adult")).isEqualTo(1);
  }

  @Test
  void shouldCountAClaimedTicketAndItsSuccessorOnce() {
    tiers(2, 1);
    offerSeat();
    show.open("buyer", 0);

    show.open("other", 1);
    assertThat(ticket("other")).isEqualTo("adult 800");

    shard.done(OrderFixture.cancel(event, "buyer"));
    assertThat(shard.view(event).ticketsOrdered("adult")).isEqualTo(2);
  }

  @Test
  void shouldNotSellAReturnedSeatForLessThanItsSellerPaid() {
    offerSeat();
    shard.done(shard.hold(9, event, 0));

    shard.done(show.orders.open(event, "buyer", 9, OrderFixture.seat(event, 0, "child")));

    assertThat(ticket("buyer")).isEqualTo("adult 5000");
  }

  @Test
  void shouldRejectABookingThatWouldVoidAnOfferedTicket() {
    offerSeat();

    shard.rejected(
        EngineFixture.bookFree("press", "", Selection.of(event, 0)), Rejection.PLACE_OFFERED);
  }

  @Test
  void shouldTakeAWithdrawnSeatOutOfABasket() {
    offerSeat();
    shard.done(shard.hold(9, event, 0));

    shard.done(show.withdrawing("seller", 0));

    assertThat(shard.view(event).order(0)).isEqualTo("seller");
  }

  @Test
  void shouldRecordThatAResaleEndedAnOrder() {
    offerSeat();

    show.sell("buyer", 0);

    assertThat(show.order("seller").annotations().tickets().changesOf(TicketAction.END_BY_RESALE))
        .hasSize(1);
  }

  @Test
  void shouldKeepTheLastTicketOfATierForAnOffer() {
    offerLastTicketOfTier();
    shard.done(shard.hold(9, event, 3));

    shard.rejected(show.orders.open(event, "stranger", 9), Rejection.TICKET_TYPE_SOLD_OUT);
    shard.done(show.orders.open(event, "fan", show.entry(1).token()));
  }

  @Test
  void shouldOfferNoMorePlacesThanTheTiersHaveTickets() {
    offerLastTicketOfTier();

    show.join(2, 1);

    assertThat(List.of(show.status(1), show.status(2)))
        .containsExactly(Status.ALLOCATED, Status.WAITING);
  }

  @Test
  void shouldKeepAnOfferWhenItsCheckoutExpires() {
    offerLastTicketOfTier();
    shard.done(show.starting(1, 3_600_000));
    shard.done(show.orders.open(event, "fan", show.entry(1).token()));

    shard.now += OrderFixture.PAY_MILLIS;

    shard.done(show.orders.open(event, "again", show.entry(1).token()));
  }

  @Test
  void shouldStopTheTimeOfASuspendedOffer() {
    offerLastTicketOfTier();
    shard.done(show.starting(1, 60_000));
    shard.done(new WaitingListCommand.SuspendOffer(event, show.entry(1).token()));

    shard.now += 120_000;

    shard.done(show.starting(1, 60_000));
    assertThat(show.status(1)).isEqualTo(Status.OFFERED);
  }

  @Test
  void shouldKeepTheTypeAndPriceOfAnExchangedTicket() {
    tiers(1, 1);
    show.sell("first", 0);
    show.sell("second", 1);
    shard.done(new SetPrices(event, OrderFixture.PRICES));

    shard.done(moving("second", 1, 2));

    assertThat(ticket("second")).isEqualTo("late 1200");
  }

  @Test
  void shouldNotMoveAReservationWithItsSellersTierToAnotherSeat() {
    tiers(1, 1);
    offerSeat();
    show.sell("last", 1);
    show.open("buyer", 0);
    shard.done(OrderFixture.confirm(event, "buyer"));

    shard.rejected(moving("buyer", 0, 2), Rejection.TICKET_TYPE_SOLD_OUT);
    shard.done(moving("buyer", 0, 0));
  }

  private CorrectOrder moving(String order, int from, int to) {
    return new CorrectOrder(
        event,
        order,
        0,
        List.of(OrderFixture.seat(event, from, "")),
        List.of(new NewPlace(OrderFixture.seat(event, to, ""), NewPlace.CURRENT)),
        0,
        0);
  }

  private void offerStandingOfSoldOutTier() {
    shard.done(
        new SetPrices(
            event,
            new Prices(
                "EUR",
                0,
                0,
                List.of(
                    new TicketType("adult", "Adult", new Tier(2, 0, 0, "")),
                    new TicketType("crew", "Crew")),
                List.of(new Price("back", "adult", 800), new Price("back", "crew", 0)))));
    shard.done(new WaitingListCommand.HideTicketTypes(event, List.of("crew")));
    show.openStanding("seller", 2);
    show.pay("seller");
    shard.done(show.joining(1, 1, "back"));
    shard.done(show.offering("seller", EngineFixture.AREA));
  }

  @Test
  void shouldEndASuspendedOfferForWhichNoTierHasATicket() {
    offerStandingOfSoldOutTier();
    shard.done(show.withdrawing("seller", EngineFixture.AREA));

    shard.done(new WaitingListCommand.SuspendOffer(event, show.entry(1).token()));

    assertThat(show.status(1)).isEqualTo(Status.WAITING);
  }

  @Test
  void shouldGiveAReturnedPlaceToTheTicketOfItsSellersType() {
    offerStandingOfSoldOutTier();
    shard.done(new WaitingListCommand.LeaveWaitingList(event, 1));
    shard.done(shard.holdArea(9, event, 2));

    shard.done(
        show.orders.open(
            event,
            "family",
            9,
            OrderFixture.seat(event, EngineFixture.AREA, "adult"),
            OrderFixture.seat(event, EngineFixture.AREA, "crew")));

    assertThat(show.order("family").lines())
        .extracting(OrderLine::ticketType)
        .containsExactly("crew", "adult");
  }

  @Test
  void shouldResellAStandingTicketBeforeUnsoldPlacesThatHaveNoTier() {
    offerStandingOfSoldOutTier();

    shard.done(show.orders.open(event, "fan", show.entry(1).token()));
    show.pay("fan");

    assertThat(show.order("seller").refundDue()).isEqualTo(800);
  }

  @Test
  void shouldKeepAReturnedStandingTicketForItsOffer() {
    offerStandingOfSoldOutTier();
    shard.done(shard.holdArea(9, event, 1));

    shard.rejected(show.orders.open(event, "stranger", 9), Rejection.TICKET_TYPE_SOLD_OUT);
  }

  @Test
  void shouldKeepAReturnedStandingTicketForItsOfferInAFullArea() {
    offerStandingOfSoldOutTier();
    shard.done(EngineFixture.bookFree("press", "", EngineFixture.area(event, 7)));
    shard.done(shard.holdArea(9, event, 1));

    shard.rejected(show.orders.open(event, "stranger", 9), Rejection.TICKET_TYPE_SOLD_OUT);
  }

  @Test
  void shouldLeaveAPlaceForEachOfferedStandingTicket() {
    show.openStanding("seller", 1);
    show.pay("seller");
    shard.done(show.offering("seller", EngineFixture.AREA));

    shard.rejected(
        EngineFixture.bookFree("press", "", EngineFixture.area(event, 10)),
        Rejection.PLACE_OFFERED);
    shard.rejected(
        EngineFixture.update(
            event,
            EngineFixture.allotments(
                EngineFixture.AREA, new ObjectUpdate.ChannelCapacity("press", 10))),
        Rejection.PLACE_OFFERED);
    shard.done(EngineFixture.bookFree("press", "", EngineFixture.area(event, 9)));
  }

  @Test
  void shouldRejectACustomStatusForAnOfferedSeat() {
    offerSeat();

    shard.rejected(EngineFixture.status("cleaning", event, 0), Rejection.PLACE_OFFERED);
  }

  @Test
  void shouldRememberAnExpiredOfferUntilTheNextOne() {
    show.openStanding("seller", 10);
    show.pay("seller");
    shard.done(show.offering("seller", EngineFixture.AREA));
    shard.done(shard.holdArea(9, event, 1));

    shard.done(show.change(TicketAction.EXPIRE_RETURN, "seller", EngineFixture.AREA, 0, 0));
    assertThat(show.order("seller").annotations().tickets().changesOf(TicketAction.EXPIRE_RETURN))
        .hasSize(1);

    shard.done(show.offering("seller", EngineFixture.AREA));
    assertThat(show.order("seller").annotations().tickets().changesOf(TicketAction.EXPIRE_RETURN))
        .isEmpty();
  }

  @Test
  void shouldOfferAnotherSeatForOneThatWasBlocked() {
    offerLastTicketOfTier();
    int blocked = show.offered(1).getFirst();
    shard.done(EngineFixture.update(event, EngineFixture.block(blocked, "camera")));

    shard.done(new WaitingListCommand.SuspendOffer(event, show.entry(1).token()));

    assertThat(show.offered(1)).hasSize(1).doesNotContain(blocked);
  }

  @Test
  void shouldChargeTheListPriceForAnExchangeIntoAnotherCategory() {
    show.openStanding("mover", 2);
    show.pay("mover");

    shard.done(
        new CorrectOrder(
            event,
            "mover",
            0,
            List.of(new OrderItem(event, EngineFixture.AREA, 2, "")),
            List.of(new NewPlace(OrderFixture.seat(event, 2, ""), NewPlace.CURRENT)),
            0,
            0));

    assertThat(ticket("mover")).isEqualTo("adult 5000");
  }
}
