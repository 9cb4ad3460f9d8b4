package io.seatkeeper.core.engine;

import io.seatkeeper.core.command.Command.SetPrices;
import io.seatkeeper.core.command.OrderItem;
import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.command.Prices.Price;
import io.seatkeeper.core.command.Prices.TicketType;
import io.seatkeeper.core.command.Prices.Tier;
import io.seatkeeper.core.version.VersionedFeature;
import java.util.List;

/** An event with price tiers, returns and a waiting list. */
final class TierFixture {
  static final long FAR_FUTURE = 4_000_000_000_000L;

  final ResaleFixture show = new ResaleFixture(VersionedFeature.RETURN_CLAIMS.sinceVersion());
  private final EngineFixture shard = show.shard;
  private final int event = show.event;

  /** Seats have two tiers, and standing places a type of their own. */
  void setTiers(int adult, Tier late) {
    shard.done(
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

  static Tier following(int quantity, long from) {
    return new Tier(quantity, from, 0, "adult");
  }

  void offerTwoSeats() {
    setTiers(1, following(1, FAR_FUTURE));
    show.join(1, 2);
    setTiers(1, following(2, 0));
  }

  void offerReturn() {
    show.sell("seller", 0);
    shard.done(show.offering("seller", 0));
  }

  OrderItem item(int object, String type) {
    return OrderFixture.seat(event, object, type);
  }

  List<String> tickets(String order) {
    return show.order(order).lines().stream()
        .map(line -> line.object() + " " + line.ticketType())
        .toList();
  }
}
