package io.seatkeeper.server.events.rescheduling;

import io.seatkeeper.core.command.Command.SetPrices;
import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.command.Prices.TicketType;
import io.seatkeeper.core.command.Prices.Tier;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.events.details.ShowTimeParser;
import io.seatkeeper.server.events.rescheduling.Baseline.TierOrigin;
import io.seatkeeper.server.events.rescheduling.PendingFollowUp.TierMove;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.events.ShardReads;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Moves the dates of an event's price tiers along with its start. */
record TierMover(CommandDispatcher dispatcher, TimeSource time) {
  private static final Duration CATCH_UP = Duration.ofSeconds(2);

  /**
   * @param origins what the next plan needs to know
   */
  record Plan(List<TierMove> moves, List<TierOrigin> origins) {}

  /**
   * Computes each tier from its origin, which is the latest start that it has followed since staff
   * set it. A time that has passed there stays, or a postponement would bring an early bird back.
   *
   * @param oldStart null unless it is in the future, as any other says nothing about the tiers
   * @param starts null unless it is in the future
   */
  Plan plan(
      EventMetadata event,
      @Nullable Instant oldStart,
      @Nullable Instant starts,
      ZoneId zone,
      List<TierOrigin> knownOrigins) {
    List<TierMove> moves = new ArrayList<>();
    List<TierOrigin> origins = new ArrayList<>();
    for (TicketType type : timedTypes(latestPrices(event))) {
      TierOrigin origin =
          knownOrigins.stream()
              .filter(candidate -> hasLedTo(candidate.move(), type))
              .findFirst()
              .orElse(oldStart == null ? null : originOf(type, oldStart, false));
      if (origin == null) {
        continue;
      }
      if (starts == null) {
        origins.add(origin);
        continue;
      }
      TierMove fullMove = follow(origin, starts, zone);
      if (!hasLedTo(fullMove, type)) {
        Tier tier = type.tier();
        moves.add(
            new TierMove(
                type.key(),
                tier.fromWallMillis(),
                tier.untilWallMillis(),
                fullMove.newFrom(),
                fullMove.newUntil()));
      }
      if (starts.isBefore(Instant.parse(origin.start()))) {
        origins.add(new TierOrigin(origin.start(), fullMove, false));
      }
    }
    return new Plan(moves, origins);
  }

  /** The origins of tiers that were copied to a start in the past. */
  static List<TierOrigin> originsOfPastCopy(Prices prices, Instant starts) {
    return timedTypes(prices).stream().map(type -> originOf(type, starts, true)).toList();
  }

  private static List<TicketType> timedTypes(Prices prices) {
    return prices.ticketTypes().stream()
        .filter(type -> type.tier().fromWallMillis() != 0 || type.tier().untilWallMillis() != 0)
        .toList();
  }

  private static TierOrigin originOf(TicketType type, Instant start, boolean bornPast) {
    long from = type.tier().fromWallMillis();
    long until = type.tier().untilWallMillis();
    return new TierOrigin(
        start.toString(), new TierMove(type.key(), from, until, from, until), bornPast);
  }

  private TierMove follow(TierOrigin origin, Instant starts, ZoneId zone) {
    TierMove last = origin.move();
    long cutoff = origin.bornPast() ? 0 : time.millis();
    ShowTimeParser first =
        new ShowTimeParser(Instant.parse(origin.start()), null, null, null, zone);
    long from =
        last.from() > cutoff ? Math.max(0, first.shiftMillis(last.from(), starts)) : last.newFrom();
    long until =
        last.until() > cutoff
            ? Math.max(from + 1, first.shiftMillis(last.until(), starts))
            : last.newUntil();
    return new TierMove(last.ticketType(), last.from(), last.until(), from, until);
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
    Prices newPrices =
        prices.withTicketTypes(
            prices.ticketTypes().stream().map(type -> move(type, moves)).toList());
    if (!newPrices.equals(prices)) {
      dispatcher.submit(
          event, metadata -> Request.unkeyed(new SetPrices(metadata.number(), newPrices)));
    }
  }

  private static Prices latestPrices(EventMetadata event) {
    ShardReads.catchUp(List.of(event.shard()), CATCH_UP);
    return event.read((_, view) -> view.prices());
  }

  private static TicketType move(TicketType type, List<TierMove> moves) {
    Tier tier = type.tier();
    return moves.stream()
        .filter(move ->
            move.ticketType().equals(type.key())
                && move.from() == tier.fromWallMillis()
                && move.until() == tier.untilWallMillis())
        .findFirst()
        .map(move -> new Tier(tier.quantity(), move.newFrom(), move.newUntil(), tier.after()))
        .map(newTier -> new TicketType(type.key(), type.name(), newTier))
        .orElse(type);
  }
}
