package io.seatkeeper.server.events.details;

import io.seatkeeper.server.events.details.EventDetailsBodies.Rescheduling;
import io.seatkeeper.server.events.details.EventDetailsBodies.Show;
import io.seatkeeper.server.problem.Problems;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The rules for a change of an event's times (ADR 0083). They judge only times that change, so that
 * the other details of an event from an earlier release can still be edited.
 */
public final class EventTimeRules {
  private static final Duration MAX_DOORS_BEFORE = Duration.ofDays(2);

  private EventTimeRules() {}

  /**
   * Lets the times that a change leaves as they were follow the start. They move with it, are
   * withdrawn with it, and come back with the next one.
   *
   * @param lastDated {@code before}, or what that was until its start was withdrawn
   */
  public static Show followStart(Show before, Show lastDated, Show show, Rescheduling options) {
    ShowTimeParser oldTimes = ShowTimeParser.of(before);
    ShowTimeParser last = ShowTimeParser.inAnyOrder(lastDated);
    ShowTimeParser now = ShowTimeParser.inAnyOrder(show);
    Instant starts = now.starts();
    if (last.starts() == null || (starts != null && starts.equals(oldTimes.starts()))) {
      return show;
    }
    Show movedShow =
        starts == null
            ? show.withTimes(null, null, null, show.timeZone(), null)
            : last.inZone(now.zone()).shiftToStart(show, starts);
    boolean movesEnd = !options.keeps("end") && follows(ShowTimeParser::ends, oldTimes, last, now);
    boolean movesDoors =
        !options.keeps("doors") && follows(ShowTimeParser::doors, oldTimes, last, now);
    boolean movesSalesEnd =
        !options.keeps("sales-end") && follows(ShowTimeParser::saleEnds, oldTimes, last, now);
    return show.withTimes(
        show.startsAt(),
        (movesEnd ? movedShow : show).endsAt(),
        (movesDoors ? movedShow : show).doorsAt(),
        show.timeZone(),
        (movesSalesEnd ? movedShow : show).saleEndsAt());
  }

  private static boolean follows(
      Function<ShowTimeParser, @Nullable Instant> time,
      ShowTimeParser oldTimes,
      ShowTimeParser last,
      ShowTimeParser now) {
    Instant newTime = time.apply(now);
    boolean isAsLast = Objects.equals(newTime, time.apply(last));
    if (time.apply(oldTimes) == null) {
      // A client may leave a withdrawn time out, or send it again from its own records.
      return newTime == null || isAsLast;
    }
    return isAsLast && !Objects.equals(oldTimes.starts(), now.starts());
  }

  /**
   * Rejects times that contradict each other or the sale's schedule.
   *
   * @param opensAtMillis when the sale is scheduled to open; the maximum for never
   */
  public static void requireConsistent(Show before, Show show, long opensAtMillis) {
    ShowTimeParser oldTimes = ShowTimeParser.of(before);
    ShowTimeParser now = ShowTimeParser.of(show);
    Instant doors = now.doors();
    Instant starts = now.starts();
    if (doors != null
        && starts != null
        && !(doors.equals(oldTimes.doors()) && starts.equals(oldTimes.starts()))
        && doors.isBefore(starts.minus(MAX_DOORS_BEFORE))) {
      throw Problems.invalidValue(
          "/doorsAt", "The doors must not open more than 48 hours before the event starts.");
    }
    Instant salesEnd = now.saleEnds();
    Instant ends = now.ends();
    boolean isSalesEndNew = !Objects.equals(salesEnd, oldTimes.saleEnds());
    if (salesEnd != null
        && ends != null
        && (isSalesEndNew || !ends.equals(oldTimes.ends()))
        && salesEnd.isAfter(ends)) {
      throw Problems.invalidValue("/saleEndsAt", "Sales must not end after the event ends.");
    }
    if (isSalesEndNew) {
      requireSaleOpensBeforeItEnds(opensAtMillis, salesEnd, "/saleEndsAt");
    }
  }

  public static void requireSaleOpensBeforeItEnds(
      long opensAtMillis, @Nullable Instant salesEnd, String field) {
    if (salesEnd != null
        && opensAtMillis != Long.MAX_VALUE
        && opensAtMillis >= salesEnd.toEpochMilli()) {
      throw Problems.invalidValue(
          field,
          "Sales would end (%s) before the general sale starts (%s). Change one of these times."
              .formatted(salesEnd, Instant.ofEpochMilli(opensAtMillis)));
    }
  }
}
