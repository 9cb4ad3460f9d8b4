package io.seatkeeper.core.engine;

import static io.seatkeeper.core.engine.EngineFixture.AREA;
import static io.seatkeeper.core.engine.TierFixture.FAR_FUTURE;
import static io.seatkeeper.core.engine.TierFixture.following;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Command.SetPrices;
import io.seatkeeper.core.command.OrderCommand.ChangeTicket;
import io.seatkeeper.core.command.OrderCommand.TicketAction;
import io.seatkeeper.core.command.OrderItem;
import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.command.Prices.Price;
import io.seatkeeper.core.command.Prices.TicketType;
import io.seatkeeper.core.command.Prices.Tier;
import io.seatkeeper.core.command.WaitingListCommand;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.waitinglist.WaitingListEntry.Status;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Offers and returns with tiers that are yet to open, and in orders of several places. */
final class TierOfferTest {
  private final TierFixture fixture = new TierFixture();
  private final ResaleFixture show = fixture.show;
  private final EngineFixture shard = show.shard;
  private final int event = show.event;

  @Test
  void shouldNotOfferTheTicketsOfATierThatStartsLater() {
    fixture.setTiers(1, following(1, FAR_FUTURE));

    show.join(1, 2);

    assertThat(show.status(1)).isEqualTo(Status.WAITING);
  }

  @Test
  void shouldOfferTicketsOfTwoConsecutiveTiers() {
    fixture.offerTwoSeats();

    assertThat(show.offered(1)).hasSize(2);
  }

  @Test
  void shouldSellTheTicketsThatNoOfferNeeds() {
    fixture.offerTwoSeats();
    shard.done(shard.hold(9, event, 3));
    shard.done(shard.holdArea(9, event, 1));

    shard.done(
        show.orders.open(event, "other", 9, fixture.item(3, "adult"), fixture.item(AREA, "floor")));

    assertThat(show.order("other").total()).isEqualTo(1300);
  }

  @Test
  void shouldNotCountAnOfferTwiceWhileItsOrderIsOpen() {
    fixture.offerTwoSeats();
    shard.done(show.orders.open(event, "fan", show.entry(1).token()));

    show.open("other", 3);

    assertThat(show.order("other").total()).isEqualTo(1200);
  }

  @Test
  void shouldEndASuspendedOfferWhoseTierHasShrunk() {
    fixture.offerTwoSeats();
    fixture.setTiers(1, following(2, FAR_FUTURE));

    shard.done(new WaitingListCommand.SuspendOffer(event, show.entry(1).token()));

    assertThat(show.status(1)).isEqualTo(Status.WAITING);
  }

  @Test
  void shouldSellAReturnedSeatBeforeTheNextTierStarts() {
    fixture.setTiers(1, following(1, FAR_FUTURE));
    fixture.offerReturn();
    shard.done(shard.hold(9, event, 0));

    shard.done(show.orders.open(event, "buyer", 9, fixture.item(0, "late")));

    assertThat(show.order("buyer").total()).isEqualTo(800);
  }

  @Test
  void shouldRejectAnUnknownTypeForAReturnedSeat() {
    fixture.offerReturn();
    shard.done(shard.hold(9, event, 0));

    shard.rejected(
        show.orders.open(event, "buyer", 9, fixture.item(0, "unknown")),
        Rejection.TICKET_TYPE_NOT_OFFERED);
  }

  @Test
  void shouldKeepTheTypeOfAnUnsoldSeatBesideAReturnedOne() {
    fixture.offerReturn();
    shard.done(shard.hold(9, event, 0));
    shard.done(shard.hold(9, event, 1));

    shard.done(
        show.orders.open(event, "buyer", 9, fixture.item(1, "child"), fixture.item(0, "child")));

    assertThat(show.order("buyer").lines())
        .extracting(OrderLine::ticketType)
        .containsExactly("child", "adult");
  }

  @Test
  void shouldNotResellInAnotherCurrency() {
    fixture.offerReturn();
    shard.done(
        new SetPrices(
            event,
            new Prices(
                "USD",
                0,
                0,
                List.of(new TicketType("adult", "Adult")),
                List.of(new Price("front", "adult", 1)))));
    shard.done(shard.hold(9, event, 0));

    shard.rejected(show.orders.open(event, "buyer", 9), Rejection.CURRENCIES_DIFFER);
  }

  @Test
  void shouldChangeTheTypeOfOnlyTheReturnedSeatThatNeedsIt() {
    fixture.offerReturn();
    shard.done(shard.hold(8, event, 1));
    shard.done(show.orders.open(event, "parent", 8, fixture.item(1, "child")));
    show.pay("parent");
    shard.done(new ChangeTicket(event, "parent", TicketAction.OFFER_RETURN, 1, 0, "child", 0, 0));
    shard.done(shard.hold(9, event, 0));
    shard.done(shard.hold(9, event, 1));

    shard.done(
        show.orders.open(event, "buyer", 9, fixture.item(0, "child"), fixture.item(1, "adult")));

    assertThat(fixture.tickets("buyer")).containsExactly("1 adult", "0 adult");
  }

  @Test
  void shouldSellUnsoldStandingPlacesWhileTheirTierHasTickets() {
    fixture.setTiers(1, following(1, 0));
    shard.done(shard.holdArea(8, event, 4));
    shard.done(show.orders.open(event, "seller", 8, new OrderItem(event, AREA, 4, "floor")));
    show.pay("seller");
    for (int ordinal = 0; ordinal < 2; ordinal++) {
      shard.done(
          new ChangeTicket(
              event, "seller", TicketAction.OFFER_RETURN, AREA, ordinal, "floor", 0, 0));
    }
    shard.done(shard.holdArea(9, event, 2));

    shard.done(show.orders.open(event, "buyer", 9, new OrderItem(event, AREA, 2, "floor")));
    show.pay("buyer");

    assertThat(show.order("seller").refundDue()).isEqualTo(500);
  }

  @Test
  void shouldChargeTheSellersFeeAfterItWasLowered() {
    fixture.offerReturn();
    shard.done(
        new SetPrices(
            event,
            new Prices(
                "EUR", 0, 0, OrderFixture.PRICES.ticketTypes(), OrderFixture.PRICES.prices())));

    show.open("buyer", 0);

    assertThat(show.order("buyer").lines().getFirst().fee())
        .isPositive()
        .isEqualTo(OrderFixture.PRICES.feePerTicket());
  }

  @Test
  void shouldNotLetAFanAddTheTicketOfAnotherOffer() {
    fixture.offerTwoSeats();
    fixture.setTiers(1, following(1, 0));
    show.join(2, 1);
    fixture.setTiers(1, following(2, 0));
    shard.done(show.starting(2, 60_000));
    long token = show.entry(2).token();
    shard.done(shard.hold(token, event, 3));

    shard.rejected(show.orders.open(event, "greedy", token), Rejection.TICKET_TYPE_SOLD_OUT);
  }

  @Test
  void shouldKeepASharedTierForAnOfferInAnotherCategory() {
    shard.done(
        new SetPrices(
            event,
            new Prices(
                "EUR",
                0,
                0,
                List.of(
                    new TicketType("adult", "Early", new Tier(1, 0, 0, "")),
                    new TicketType("floor", "Floor")),
                List.of(
                    new Price("front", "adult", 800),
                    new Price("back", "adult", 400),
                    new Price("back", "floor", 500)))));
    show.sell("first", 0);
    show.join(1, 1);
    shard.done(OrderFixture.cancel(event, "first"));
    shard.done(shard.holdArea(9, event, 1));

    shard.rejected(
        show.orders.open(event, "other", 9, fixture.item(AREA, "adult")),
        Rejection.TICKET_TYPE_SOLD_OUT);
    shard.done(show.orders.open(event, "other", 9, fixture.item(AREA, "floor")));
  }

  @Test
  void shouldGiveTheSellersTypeToTheCheapestTicket() {
    shard.done(
        new SetPrices(
            event,
            new Prices(
                "EUR",
                0,
                0,
                List.of(
                    new TicketType("adult", "Adult"),
                    new TicketType("child", "Child"),
                    new TicketType("vip", "VIP")),
                List.of(
                    new Price("back", "adult", 500),
                    new Price("back", "child", 200),
                    new Price("back", "vip", 900)))));
    show.openStanding("seller", 10);
    show.pay("seller");
    shard.done(show.offering("seller", AREA));
    shard.done(show.change(TicketAction.OFFER_RETURN, "seller", AREA, 1, 0));
    shard.done(shard.holdArea(9, event, 2));

    shard.done(
        show.orders.open(
            event, "buyer", 9, fixture.item(AREA, "child"), fixture.item(AREA, "vip")));

    assertThat(show.order("buyer").total()).isEqualTo(1400);
  }
}
