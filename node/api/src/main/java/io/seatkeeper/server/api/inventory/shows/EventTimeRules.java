package io.seatkeeper.server.api.inventory.shows;

import io.seatkeeper.server.api.inventory.shows.EventDetailsBodies.Rescheduling;
import io.seatkeeper.server.api.inventory.shows.EventDetailsBodies.Show;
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
  public static Show followStart(Show before, Show lastDated, Show wanted, Rescheduling options) {
    ShowTimeParser was = ShowTimeParser.of(before);
    ShowTimeParser last = ShowTimeParser.inAnyOrder(lastDated);
    ShowTimeParser now = ShowTimeParser.inAnyOrder(wanted);
    Instant starts = now.starts();
    if (last.starts() == null || (starts != null && starts.equals(was.starts()))) {
      return wanted;
    }
    Show moved =
        starts == null
            ? wanted.withTimes(null, null, null, wanted.timeZone(), null)
            : last.inZone(now.zone()).shiftToStart(wanted, starts);
    boolean movesEnd = !options.keeps("end") && follows(ShowTimeParser::ends, was, last, now);
    boolean movesDoors = !options.keeps("doors") && follows(ShowTimeParser::doors, was, last, now);
    boolean movesSalesEnd =
        !options.keeps("sales-end") && follows(ShowTimeParser::saleEnds, was, last, now);
    return wanted.withTimes(
        wanted.startsAt(),
        (movesEnd ? moved : wanted).endsAt(),
        (movesDoors ? moved : wanted).doorsAt(),
        wanted.timeZone(),
        (movesSalesEnd ? moved : wanted).saleEndsAt());
  }

  private static boolean follows(
      Function<ShowTimeParser, @Nullable Instant> time,
      ShowTimeParser was,
      ShowTimeParser last,
      ShowTimeParser now) {
    Instant wanted = time.apply(now);
    boolean isAsLast = Objects.equals(wanted, time.apply(last));
    if (time.apply(was) == null) {
      // A client may leave a withdrawn time out, or send it again from its own records.
      return wanted == null || isAsLast;
    }
    return isAsLast && !Objects.equals(was.starts(), now.starts());
  }

  /**
   * Rejects times that contradict each other or the sale's schedule.
   *
   * @param opensAtMillis when the sale is scheduled to open; the maximum for never
   */
  public static void requireConsistent(Show before, Show wanted, long opensAtMillis) {
    ShowTimeParser was = ShowTimeParser.of(before);
    ShowTimeParser now = ShowTimeParser.of(wanted);
    Instant doors = now.doors();
    Instant starts = now.starts();
    if (doors != null
        && starts != null
        && !(doors.equals(was.doors()) && starts.equals(was.starts()))
        && doors.isBefore(starts.minus(MAX_DOORS_BEFORE))) {
      throw Problems.invalidValue(
          "/doorsAt", "The doors must not open more than 48 hours before the event starts.");
    }
    Instant salesEnd = now.saleEnds();
    Instant ends = now.ends();
    boolean isSalesEndNew = !Objects.equals(salesEnd, was.saleEnds());
    if (salesEnd != null
        && ends != null
        && (isSalesEndNew || !ends.equals(was.ends()))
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
