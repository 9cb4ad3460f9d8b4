package io.seatkeeper.server.api.shop.rescheduling;

import io.seatkeeper.core.command.Command.SetPrices;
import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.command.Prices.TicketType;
import io.seatkeeper.core.command.Prices.Tier;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.api.inventory.context.CommandDispatcher;
import io.seatkeeper.server.api.inventory.context.EventMetadata;
import io.seatkeeper.server.api.inventory.shows.ShowTimeParser;
import io.seatkeeper.server.api.shop.rescheduling.PendingFollowUp.TierMove;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Moves the dates of an event's price tiers along with its start. */
record TierMover(CommandDispatcher dispatcher, TimeSource time) {
  private static final Duration CATCH_UP = Duration.ofSeconds(2);

  /** A time that has passed stays, or a postponement would bring an early bird back. */
  List<TierMove> plan(EventMetadata event, ShowTimeParser before, Instant starts) {
    long now = time.millis();
    List<TierMove> moves = new ArrayList<>();
    for (TicketType type : latestPrices(event).ticketTypes()) {
      long from = type.tier().fromWallMillis();
      long until = type.tier().untilWallMillis();
      long newFrom = from > now ? before.shiftMillis(from, starts) : from;
      long newUntil =
          until > now ? Math.max(newFrom + 1, before.shiftMillis(until, starts)) : until;
      if (newFrom != from || newUntil != until) {
        moves.add(new TierMove(type.key(), from, until, Math.max(0, newFrom), newUntil));
      }
    }
    return moves;
  }

  /** Safe to repeat: a tier that no longer has its old times stays as it is. */
  void apply(EventMetadata event, List<TierMove> moves) throws InterruptedException {
    Prices prices = latestPrices(event);
    Prices moved =
        prices.withTicketTypes(
            prices.ticketTypes().stream().map(type -> move(type, moves)).toList());
    if (!moved.equals(prices)) {
      dispatcher.submit(event, found -> Request.unkeyed(new SetPrices(found.number(), moved)));
    }
  }

  private static Prices latestPrices(EventMetadata event) {
    CommandDispatcher.catchUp(List.of(event.shard()), CATCH_UP);
    return event.read((_, seen) -> seen.prices());
  }

  private static TicketType move(TicketType type, List<TierMove> moves) {
    Tier tier = type.tier();
    return moves.stream()
        .filter(
            move ->
                move.ticketType().equals(type.key())
                    && move.from() == tier.fromWallMillis()
                    && move.until() == tier.untilWallMillis())
        .findFirst()
        .map(move -> new Tier(tier.quantity(), move.newFrom(), move.newUntil(), tier.after()))
        .map(moved -> new TicketType(type.key(), type.name(), moved))
        .orElse(type);
  }
}
