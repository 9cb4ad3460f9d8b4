package io.seatkeeper.core.engine;

import static io.seatkeeper.core.engine.TierFixture.following;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Command.SetPrices;
import io.seatkeeper.core.command.OrderCommand.CorrectOrder;
import io.seatkeeper.core.command.OrderCommand.NewPlace;
import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.command.Prices.Price;
import io.seatkeeper.core.command.Prices.TicketType;
import io.seatkeeper.core.command.Prices.Tier;
import io.seatkeeper.core.outcome.Rejection;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The ticket types and tier limits of exchanges. */
final class TierExchangeTest {
  private final TierFixture fixture = new TierFixture();
  private final ResaleFixture show = fixture.show;
  private final EngineFixture shard = show.shard;
  private final int event = show.event;

  private CorrectOrder exchange(String order, int from, NewPlace... to) {
    return new CorrectOrder(event, order, 0, List.of(fixture.item(from, "")), List.of(to), 0, 0);
  }

  private NewPlace place(int seat, String type) {
    return new NewPlace(fixture.item(seat, type), NewPlace.CURRENT);
  }

  @Test
  void shouldNotExchangeIntoASoldOutTier() {
    fixture.setTiers(1, following(1, 0));
    show.sell("first", 0);
    show.sell("second", 1);

    shard.rejected(exchange("second", 1, place(2, "adult")), Rejection.TICKET_TYPE_SOLD_OUT);
  }

  @Test
  void shouldNotExchangeIntoAnUnknownType() {
    show.sell("first", 0);

    shard.rejected(
        exchange("first", 0, place(2, ""), place(3, "unknown")), Rejection.TICKET_TYPE_NOT_OFFERED);
  }

  @Test
  void shouldNotExchangeOntoAnOfferedSeat() {
    fixture.offerReturn();
    show.sell("other", 1);

    shard.rejected(exchange("other", 1, place(0, "")), Rejection.PLACE_OFFERED);
  }

  @Test
  void shouldNotExchangeAtANegativePrice() {
    show.sell("first", 0);

    shard.rejected(
        exchange("first", 0, new NewPlace(fixture.item(2, ""), -5)), Rejection.MALFORMED_COMMAND);
  }

  @Test
  void shouldKeepTheTypeOfASeatThatAnExchangeKeeps() {
    fixture.setTiers(1, following(1, 0));
    show.sell("pair", 0, 1);

    shard.done(
        new CorrectOrder(
            event,
            "pair",
            0,
            List.of(fixture.item(0, ""), fixture.item(1, "")),
            List.of(place(1, ""), place(2, "")),
            0,
            0));

    assertThat(fixture.tickets("pair")).containsExactly("1 late", "2 adult");
  }

  @Test
  void shouldAddTicketsAtTheCurrentTier() {
    fixture.setTiers(2, following(1, 0));
    show.sell("first", 0);

    shard.done(exchange("first", 0, place(1, ""), place(2, ""), place(3, "")));

    assertThat(fixture.tickets("first")).containsExactly("1 adult", "2 adult", "3 late");
  }

  @Test
  void shouldKeepTheTypeOfAnExchangeAtAGivenPrice() {
    fixture.setTiers(1, following(1, 0));
    show.sell("pair", 0, 1);

    shard.done(exchange("pair", 1, new NewPlace(fixture.item(2, ""), 100)));

    assertThat(fixture.tickets("pair")).containsExactly("0 adult", "2 late");
    assertThat(show.order("pair").total()).isEqualTo(900);
  }

  @Test
  void shouldGiveAnAddedTicketTheTierThatAKeptOneLeaves() {
    fixture.setTiers(1, following(1, 0));
    show.sell("first", 0);

    shard.done(exchange("first", 0, place(1, ""), place(0, "")));

    assertThat(fixture.tickets("first")).containsExactly("1 late", "0 adult");
  }

  @Test
  void shouldRequireATypeOnceTheDefaultTierHasEnded() {
    show.sell("first", 0);
    shard.done(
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

    shard.rejected(
        exchange("first", 0, place(1, ""), place(2, "")), Rejection.TICKET_TYPE_NOT_ON_SALE);
  }

  @Test
  void shouldNotAddATicketThatAnOfferNeeds() {
    fixture.offerTwoSeats();
    show.sell("other", 3);

    shard.rejected(
        exchange("other", 3, place(3, ""), place(2, "")), Rejection.TICKET_TYPE_SOLD_OUT);
  }
}
