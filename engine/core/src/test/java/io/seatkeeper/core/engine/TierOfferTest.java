package io.seatkeeper.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Command.SetPrices;
import io.seatkeeper.core.command.OrderCommand.ChangeTicket;
import io.seatkeeper.core.command.OrderCommand.CorrectOrder;
import io.seatkeeper.core.command.OrderCommand.NewPlace;
import io.seatkeeper.core.command.OrderCommand.TicketAction;
import io.seatkeeper.core.command.OrderItem;
import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.command.Prices.Price;
import io.seatkeeper.core.command.Prices.TicketType;
import io.seatkeeper.core.command.Prices.Tier;
import io.seatkeeper.core.command.WaitingListCommand;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.version.VersionedFeature;
import io.seatkeeper.core.waitinglist.WaitingListEntry.Status;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Offers and returns with tiers that are yet to open, and in orders of several places. */
final class TierOfferTest {
  private static final int AREA = EngineFixture.AREA;
  private static final long FAR_FUTURE = 4_000_000_000_000L;

  private final ResaleFixture show = new ResaleFixture(VersionedFeature.RETURN_CLAIMS.since());
  private final EngineFixture house = show.house;
  private final int event = show.event;

  /** Seats have two tiers, and standing places a type of their own. */
  private void tiers(int adult, Tier late) {
    house.done(
        new SetPrices(
            event,
            new Prices(
                "EUR",
                0,
                0,
                List.of(
                    new TicketType("adult", "Early", new Tier(adult, 0, 0, "")),
                    new TicketType("late", "Late", late),
                    new TicketType("floor", "Floor", new Tier(5, 0, 0, ""))),
                List.of(
                    new Price("front", "adult", 800),
                    new Price("front", "late", 1200),
                    new Price("back", "floor", 500)))));
  }

  private static Tier following(int quantity, long from) {
    return new Tier(quantity, from, 0, "adult");
  }

  private void offerTwoSeats() {
    tiers(1, following(1, FAR_FUTURE));
    show.join(1, 2);
    tiers(1, following(2, 0));
  }

  private void offerReturn() {
    show.sell("seller", 0);
    house.done(show.offering("seller", 0));
  }

  private OrderItem item(int object, String type) {
    return OrderFixture.seat(event, object, type);
  }

  private CorrectOrder exchange(String order, int from, NewPlace... to) {
    return new CorrectOrder(event, order, 0, List.of(item(from, "")), List.of(to), 0, 0);
  }

  private NewPlace place(int seat, String type) {
    return new NewPlace(item(seat, type), NewPlace.CURRENT);
  }

  @Test
  void shouldNotOfferTheTicketsOfATierThatStartsLater() {
    tiers(1, following(1, FAR_FUTURE));

    show.join(1, 2);

    assertThat(show.status(1)).isEqualTo(Status.WAITING);
  }

  @Test
  void shouldOfferTicketsOfTwoConsecutiveTiers() {
    offerTwoSeats();

    assertThat(show.offered(1)).hasSize(2);
  }

  @Test
  void shouldSellTheTicketsThatNoOfferNeeds() {
    offerTwoSeats();
    house.done(house.hold(9, event, 3));
    house.done(house.holdArea(9, event, 1));

    house.done(show.orders.open(event, "other", 9, item(3, "adult"), item(AREA, "floor")));

    assertThat(show.order("other").total()).isEqualTo(1300);
  }

  @Test
  void shouldNotCountAnOfferTwiceWhileItsOrderIsOpen() {
    offerTwoSeats();
    house.done(show.orders.open(event, "fan", show.entry(1).token()));

    show.open("other", 3);

    assertThat(show.order("other").total()).isEqualTo(1200);
  }

  @Test
  void shouldEndASuspendedOfferWhoseTierHasShrunk() {
    offerTwoSeats();
    tiers(1, following(2, FAR_FUTURE));

    house.done(new WaitingListCommand.SuspendOffer(event, show.entry(1).token()));

    assertThat(show.status(1)).isEqualTo(Status.WAITING);
  }

  @Test
  void shouldSellAReturnedSeatBeforeTheNextTierStarts() {
    tiers(1, following(1, FAR_FUTURE));
    offerReturn();
    house.done(house.hold(9, event, 0));

    house.done(show.orders.open(event, "buyer", 9, item(0, "late")));

    assertThat(show.order("buyer").total()).isEqualTo(800);
  }

  @Test
  void shouldRejectAnUnknownTypeForAReturnedSeat() {
    offerReturn();
    house.done(house.hold(9, event, 0));

    house.refused(
        show.orders.open(event, "buyer", 9, item(0, "unknown")), Rejection.TICKET_TYPE_NOT_OFFERED);
  }

  @Test
  void shouldKeepTheTypeOfAnUnsoldSeatBesideAReturnedOne() {
    offerReturn();
    house.done(house.hold(9, event, 0));
    house.done(house.hold(9, event, 1));

    house.done(show.orders.open(event, "buyer", 9, item(1, "child"), item(0, "child")));

    assertThat(show.order("buyer").lines())
        .extracting(OrderLine::ticketType)
        .containsExactly("child", "adult");
  }

  @Test
  void shouldNotResellInAnotherCurrency() {
    offerReturn();
    house.done(
        new SetPrices(
            event,
            new Prices(
                "USD",
                0,
                0,
                List.of(new TicketType("adult", "Adult")),
                List.of(new Price("front", "adult", 1)))));
    house.done(house.hold(9, event, 0));

    house.refused(show.orders.open(event, "buyer", 9), Rejection.CURRENCIES_DIFFER);
  }

  @Test
  void shouldNotExchangeIntoASoldOutTier() {
    tiers(1, following(1, 0));
    show.sell("first", 0);
    show.sell("second", 1);

    house.refused(exchange("second", 1, place(2, "adult")), Rejection.TICKET_TYPE_SOLD_OUT);
  }

  @Test
  void shouldNotExchangeIntoAnUnknownType() {
    show.sell("first", 0);

    house.refused(
        exchange("first", 0, place(2, ""), place(3, "unknown")), Rejection.TICKET_TYPE_NOT_OFFERED);
  }

  @Test
  void shouldNotExchangeOntoAnOfferedSeat() {
    offerReturn();
    show.sell("other", 1);

    house.refused(exchange("other", 1, place(0, "")), Rejection.PLACE_OFFERED);
  }

  @Test
  void shouldNotExchangeAtANegativePrice() {
    show.sell("first", 0);

    house.refused(exchange("first", 0, new NewPlace(item(2, ""), -5)), Rejection.MALFORMED_COMMAND);
  }

  @Test
  void shouldChangeTheTypeOfOnlyTheReturnedSeatThatNeedsIt() {
    offerReturn();
    house.done(house.hold(8, event, 1));
    house.done(show.orders.open(event, "parent", 8, item(1, "child")));
    show.pay("parent");
    house.done(new ChangeTicket(event, "parent", TicketAction.OFFER_RETURN, 1, 0, "child", 0, 0));
    house.done(house.hold(9, event, 0));
    house.done(house.hold(9, event, 1));

    house.done(show.orders.open(event, "buyer", 9, item(0, "child"), item(1, "adult")));

    assertThat(tickets("buyer")).containsExactly("1 adult", "0 adult");
  }

  @Test
  void shouldSellUnsoldStandingPlacesWhileTheirTierHasTickets() {
    tiers(1, following(1, 0));
    house.done(house.holdArea(8, event, 4));
    house.done(show.orders.open(event, "seller", 8, new OrderItem(event, AREA, 4, "floor")));
    show.pay("seller");
    for (int ordinal = 0; ordinal < 2; ordinal++) {
      house.done(
          new ChangeTicket(
              event, "seller", TicketAction.OFFER_RETURN, AREA, ordinal, "floor", 0, 0));
    }
    house.done(house.holdArea(9, event, 2));

    house.done(show.orders.open(event, "buyer", 9, new OrderItem(event, AREA, 2, "floor")));
    show.pay("buyer");

    assertThat(show.order("seller").refundDue()).isEqualTo(500);
  }

  @Test
  void shouldChargeTheSellersFeeAfterItWasLowered() {
    offerReturn();
    house.done(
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
  void shouldKeepTheTypeOfASeatThatAnExchangeKeeps() {
    tiers(1, following(1, 0));
    show.sell("pair", 0, 1);

    house.done(
        new CorrectOrder(
            event,
            "pair",
            0,
            List.of(item(0, ""), item(1, "")),
            List.of(place(1, ""), place(2, "")),
            0,
            0));

    assertThat(tickets("pair")).containsExactly("1 late", "2 adult");
  }

  @Test
  void shouldAddTicketsAtTheCurrentTier() {
    tiers(2, following(1, 0));
    show.sell("first", 0);

    house.done(exchange("first", 0, place(1, ""), place(2, ""), place(3, "")));

    assertThat(tickets("first")).containsExactly("1 adult", "2 adult", "3 late");
  }

  @Test
  void shouldKeepTheTypeOfAnExchangeAtAGivenPrice() {
    tiers(1, following(1, 0));
    show.sell("pair", 0, 1);

    house.done(exchange("pair", 1, new NewPlace(item(2, ""), 100)));

    assertThat(tickets("pair")).containsExactly("0 adult", "2 late");
    assertThat(show.order("pair").total()).isEqualTo(900);
  }

  private List<String> tickets(String order) {
    return show.order(order).lines().stream()
        .map(line -> line.object() + " " + line.ticketType())
        .toList();
  }

  @Test
  void shouldGiveAnAddedTicketTheTierThatAKeptOneLeaves() {
    tiers(1, following(1, 0));
    show.sell("first", 0);

    house.done(exchange("first", 0, place(1, ""), place(0, "")));

    assertThat(tickets("first")).containsExactly("1 late", "0 adult");
  }

  @Test
  void shouldAskForATypeOnceTheDefaultTierHasEnded() {
    show.sell("first", 0);
    house.done(
        new SetPrices(
            event,
            new Prices(
                "EUR",
                0,
                0,
                List.of(
                    new TicketType("adult", "Early", new Tier(0, 0, 1, "")),
                    new TicketType("floor", "Floor"),
                    new TicketType("late", "Late")),
                List.of(
                    new Price("front", "adult", 800),
                    new Price("back", "floor", 500),
                    new Price("front", "late", 1200)))));

    house.refused(
        exchange("first", 0, place(1, ""), place(2, "")), Rejection.TICKET_TYPE_NOT_ON_SALE);
  }

  @Test
  void shouldNotAddATicketThatAnOfferNeeds() {
    offerTwoSeats();
    show.sell("other", 3);

    house.refused(exchange("other", 3, place(3, ""), place(2, "")), Rejection.TICKET_TYPE_SOLD_OUT);
  }

  @Test
  void shouldNotLetAFanAddTheTicketOfAnotherOffer() {
    offerTwoSeats();
    tiers(1, following(1, 0));
    show.join(2, 1);
    tiers(1, following(2, 0));
    house.done(show.starting(2, 60_000));
    long token = show.entry(2).token();
    house.done(house.hold(token, event, 3));

    house.refused(show.orders.open(event, "greedy", token), Rejection.TICKET_TYPE_SOLD_OUT);
  }

  @Test
  void shouldKeepASharedTierForAnOfferInAnotherCategory() {
    house.done(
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
    house.done(OrderFixture.cancel(event, "first"));
    house.done(house.holdArea(9, event, 1));

    house.refused(
        show.orders.open(event, "other", 9, item(AREA, "adult")), Rejection.TICKET_TYPE_SOLD_OUT);
    house.done(show.orders.open(event, "other", 9, item(AREA, "floor")));
  }

  @Test
  void shouldGiveTheSellersTypeToTheCheapestTicket() {
    house.done(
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
    house.done(show.offering("seller", AREA));
    house.done(show.change(TicketAction.OFFER_RETURN, "seller", AREA, 1, 0));
    house.done(house.holdArea(9, event, 2));

    house.done(show.orders.open(event, "buyer", 9, item(AREA, "child"), item(AREA, "vip")));

    assertThat(show.order("buyer").total()).isEqualTo(1400);
  }
}
