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
import io.seatkeeper.server.api.shop.rescheduling.PendingFollowUp.AdvancedTier;
import io.seatkeeper.server.api.shop.rescheduling.PendingFollowUp.TierMove;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Moves the dates of an event's price tiers along with its start. */
record TierMover(CommandDispatcher dispatcher, TimeSource time) {
  private static final Duration CATCH_UP = Duration.ofSeconds(2);

  /**
   * @param advanced what the next plan needs to know
   */
  record Plan(List<TierMove> moves, List<AdvancedTier> advanced) {}

  /**
   * A time that has passed stays, or a postponement would bring an early bird back. One that has
   * only passed because the event was advanced still moves.
   */
  Plan plan(
      EventMetadata event,
      Instant oldStart,
      Instant starts,
      ZoneId zone,
      List<AdvancedTier> advancedBefore) {
    long now = time.millis();
    // A start in the past is a typing error or history, and says nothing about the tiers.
    if (Math.min(oldStart.toEpochMilli(), starts.toEpochMilli()) <= now) {
      return new Plan(List.of(), advancedBefore);
    }
    List<TierMove> moves = new ArrayList<>();
    List<AdvancedTier> advanced = new ArrayList<>();
    for (TicketType type : latestPrices(event).ticketTypes()) {
      long from = type.tier().fromWallMillis();
      long until = type.tier().untilWallMillis();
      Optional<AdvancedTier> origin =
          advancedBefore.reversed().stream()
              .filter(each -> hasLedTo(each.move(), type))
              .findFirst();
      // The origin stays, because this change may fail before it has moved the tier.
      origin.ifPresent(advanced::add);
      Instant start = origin.map(each -> Instant.parse(each.start())).orElse(oldStart);
      long firstFrom = origin.map(each -> each.move().from()).orElse(from);
      long firstUntil = origin.map(each -> each.move().until()).orElse(until);
      ShowTimeParser first = new ShowTimeParser(start, null, null, null, zone);
      long newFrom = firstFrom > now ? Math.max(0, first.shiftMillis(firstFrom, starts)) : from;
      long newUntil =
          firstUntil > now ? Math.max(newFrom + 1, first.shiftMillis(firstUntil, starts)) : until;
      if (newFrom != from || newUntil != until) {
        moves.add(new TierMove(type.key(), from, until, newFrom, newUntil));
        if (starts.isBefore(start)) {
          TierMove whole = new TierMove(type.key(), firstFrom, firstUntil, newFrom, newUntil);
          advanced.add(new AdvancedTier(start.toString(), whole));
        }
      }
    }
    return new Plan(moves, advanced);
  }

  /** Times that the organiser has edited since a move are no longer its result. */
  private static boolean hasLedTo(TierMove move, TicketType type) {
    return move.ticketType().equals(type.key())
        && move.newFrom() == type.tier().fromWallMillis()
        && move.newUntil() == type.tier().untilWallMillis();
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
