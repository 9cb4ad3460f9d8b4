package io.seatkeeper.server.events.details;

import io.seatkeeper.core.command.Prices;
import io.seatkeeper.server.api.bodies.ApiTimes;
import io.seatkeeper.server.problem.Problems;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import org.jspecify.annotations.Nullable;

/** Parses an event's times from a request. */
public record ShowTimeParser(
    @Nullable Instant starts,
    @Nullable Instant ends,
    @Nullable Instant doors,
    @Nullable Instant saleEnds,
    ZoneId zone) {

  /**
   * Parses an event's times.
   *
   * @throws io.seatkeeper.server.problem.ProblemException if they are invalid or out of order
   */
  public static ShowTimeParser of(EventDetailsBodies.Show show) {
    ShowTimeParser parser = inAnyOrder(show);
    if (parser.starts != null && parser.ends != null && parser.ends.isBefore(parser.starts)) {
      throw Problems.invalidValue("/endsAt", "The event must not end before it starts.");
    }
    if (parser.starts != null && parser.doors != null && parser.doors.isAfter(parser.starts)) {
      throw Problems.invalidValue("/doorsAt", "The doors must not open after the event starts.");
    }
    return parser;
  }

  /** For a request whose other times have yet to follow its start. */
  public static ShowTimeParser inAnyOrder(EventDetailsBodies.Show show) {
    return new ShowTimeParser(
        parseInstant(show.startsAt(), "/startsAt"),
        parseInstant(show.endsAt(), "/endsAt"),
        parseInstant(show.doorsAt(), "/doorsAt"),
        parseInstant(show.saleEndsAt(), "/saleEndsAt"),
        ZoneId.of(
            ApiTimes.parseTimeZone(show.timeZone()).isEmpty()
                ? ApiTimes.UTC
                : String.valueOf(show.timeZone())));
  }

  public boolean lastsSeveralDays() {
    return EventSpan.lastsSeveralDays(starts, ends, zone);
  }

  ShowTimeParser inZone(ZoneId other) {
    return new ShowTimeParser(starts, ends, doors, saleEnds, other);
  }

  private static @Nullable Instant parseInstant(@Nullable String time, String place) {
    return time == null ? null : Instant.ofEpochMilli(ApiTimes.parseMillis(time, place));
  }

  /** Shifts all times to a new start, keeping their distances in the venue's local time. */
  public EventDetailsBodies.Show shiftToStart(EventDetailsBodies.Show show, Instant to) {
    return show.withTimes(
        to.toString(),
        shiftTime(ends, to),
        shiftTime(doors, to),
        show.timeZone(),
        shiftTime(saleEnds, to));
  }

  /** Shifts a time to a new start; unchanged if this event has no start. */
  public @Nullable String shiftToStart(@Nullable String time, Instant to) {
    String shiftedTime = time == null ? null : shiftTime(Instant.parse(time), to);
    return shiftedTime == null ? time : shiftedTime;
  }

  /** Shifts the tiers' times to a new start; unchanged if this event has no start. */
  public Prices shiftTiers(Prices prices, Instant to) {
    return prices.withTicketTypes(
        prices.ticketTypes().stream()
            .map(type -> new Prices.TicketType(type.key(), type.name(), shiftTier(type.tier(), to)))
            .toList());
  }

  private Prices.Tier shiftTier(Prices.Tier tier, Instant to) {
    return new Prices.Tier(
        tier.quantity(),
        shiftMillis(tier.fromWallMillis(), to),
        shiftMillis(tier.untilWallMillis(), to),
        tier.after());
  }

  /** Shifts a time in epoch milliseconds, of which 0 stands for none. */
  public long shiftMillis(long wallMillis, Instant to) {
    String shiftedTime = wallMillis == 0 ? null : shiftTime(Instant.ofEpochMilli(wallMillis), to);
    return shiftedTime == null ? wallMillis : Instant.parse(shiftedTime).toEpochMilli();
  }

  private @Nullable String shiftTime(@Nullable Instant time, Instant to) {
    if (time == null || starts == null) {
      return null;
    }
    try {
      Duration after = Duration.between(toLocalTime(starts), toLocalTime(time));
      Instant result = toLocalTime(to).plus(after).atZone(zone).toInstant();
      // In the hour in which the clocks change, local times can lie on the wrong side of the start.
      boolean keepsOrder =
          Integer.signum(result.compareTo(to)) == Integer.signum(time.compareTo(starts));
      return (keepsOrder ? result : to.plus(Duration.between(starts, time))).toString();
    } catch (DateTimeException _) {
      return null;
    }
  }

  private LocalDateTime toLocalTime(Instant time) {
    return LocalDateTime.ofInstant(time, zone);
  }
}
