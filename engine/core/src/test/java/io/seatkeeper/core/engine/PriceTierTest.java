package io.seatkeeper.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.Golden;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.SetPrices;
import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.command.OrderItem;
import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.command.Prices.Price;
import io.seatkeeper.core.command.Prices.TicketType;
import io.seatkeeper.core.command.Prices.Tier;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.version.VersionedFeature;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Ticket types that are limited by quantity and date. */
final class PriceTierTest {
  /** The fixture's wall clock at its start. */
  private static final long WALL_MILLIS = 1_000_000;

  private static final Tier TWO = new Tier(2, 0, 0, "");
  private static final Tier AFTER_EARLY = new Tier(0, 0, 0, "early");

  private final OrderFixture orders = new OrderFixture();
  private final EngineFixture shard = orders.shard;
  private final int event = shard.event("gig");

  @BeforeEach
  void switchFeatureVersion() {
    shard.done(new SwitchFeatureVersion(VersionedFeature.PRICE_TIERS.sinceVersion()));
    shard.done(tiers(TWO, AFTER_EARLY));
  }

  private SetPrices tiers(Tier early, Tier late) {
    return new SetPrices(
        event,
        new Prices(
            "EUR",
            0,
            0,
            List.of(
                new TicketType("early", "Early bird", early),
                new TicketType("late", "Final release", late)),
            List.of(new Price("front", "early", 800), new Price("front", "late", 1200))));
  }

  /** Holds seats with a token of their own, and returns their order. An empty type is left open. */
  private Command order(String reference, String type, int... seats) {
    long token = seats[0] + 1L;
    shard.done(shard.hold(token, event, seats));
    OrderItem[] items =
        Arrays.stream(seats)
            .filter(_ -> !type.isEmpty())
            .mapToObj(seat -> OrderFixture.seat(event, seat, type))
            .toArray(OrderItem[]::new);
    return orders.open(event, reference, token, items);
  }

  private List<String> types(String reference) {
    return orders.order(event, reference).lines().stream().map(OrderLine::ticketType).toList();
  }

  @Test
  void shouldNotSellOneTicketTooMany() {
    shard.done(order("o1", "early", 0));

    shard.rejected(order("o2", "early", 1, 2), Rejection.TICKET_TYPE_SOLD_OUT);
  }

  @Test
  void shouldNotSellATierBeforeItsTurn() {
    shard.rejected(order("o1", "late", 0), Rejection.TICKET_TYPE_NOT_ON_SALE);
  }

  @Test
  void shouldLetAnOrderSpanTwoTiers() {
    shard.done(order("o1", "", 0, 1, 2));

    assertThat(types("o1")).containsExactly("early", "early", "late");
    assertThat(orders.order(event, "o1").total()).isEqualTo(2800);
  }

  @Test
  void shouldReturnTheTicketsOfAnExpiredOrder() {
    shard.done(order("o1", "early", 0, 1));
    shard.advance(OrderFixture.PAY_MILLIS + 1);

    assertThat(shard.view(event).ticketsOrdered("early")).isZero();
  }

  @Test
  void shouldKeepATierOpenWhenTicketsReturnToTheOneBefore() {
    shard.done(order("o1", "early", 0, 1));
    shard.done(order("o2", "late", 2));
    shard.done(OrderFixture.cancel(event, "o1"));

    shard.done(order("o3", "late", 3));
    shard.done(order("o4", "early", 4));

    assertThat(shard.view(event).ticketsOrdered("late")).isEqualTo(2);
  }

  @Test
  void shouldOpenTheNextTierWhenOneEnds() {
    shard.done(tiers(new Tier(0, 0, WALL_MILLIS + 10, ""), AFTER_EARLY));
    shard.advance(10);

    shard.rejected(order("o1", "early", 0), Rejection.TICKET_TYPE_NOT_ON_SALE);
    shard.done(order("o2", "", 1));
    assertThat(types("o2")).containsExactly("late");
  }

  @Test
  void shouldNotSellATierBeforeItsStart() {
    shard.done(tiers(new Tier(2, WALL_MILLIS + 1000, 0, ""), AFTER_EARLY));

    shard.rejected(order("o1", "early", 0), Rejection.TICKET_TYPE_NOT_ON_SALE);
  }

  @Test
  void shouldKeepTheNameOfARemovedTypeInItsOrders() {
    shard.done(order("o1", "early", 0));

    shard.done(new SetPrices(event, OrderFixture.PRICES));

    assertThat(orders.order(event, "o1").lines().getFirst().typeName()).isEqualTo("Early bird");
  }

  @Test
  void shouldWriteTheSnapshotOfVersion20() throws IOException {
    shard.done(order("o1", "", 0, 1, 2));

    Golden.assertSame("behaviour-20/snapshot.txt", Golden.snapshot(shard.engine));
  }

  @Test
  void shouldCountTheTiersOfAVersion20Snapshot() throws IOException {
    shard.done(order("o1", "", 0, 1, 2));

    EngineFixture restored = new EngineFixture(Golden.restore("behaviour-20/snapshot.txt"));

    assertThat(restored.engine.view().contentHash()).isEqualTo(shard.engine.view().contentHash());
    assertThat(restored.view(event).ticketsOrdered("early")).isEqualTo(2);
  }
}
