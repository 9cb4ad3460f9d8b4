package io.seatkeeper.server.events.rescheduling;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.events.details.EventDetailsBodies.Show;
import io.seatkeeper.server.events.rescheduling.PendingFollowUp.TierMove;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The values from which the next change of an event's start is computed, where the event itself no
 * longer shows them. A detour through an earlier, a past or a withdrawn start therefore ends at the
 * same times as the direct move.
 *
 * @param withdrawn null unless the event's start is withdrawn
 * @param deadlineStarts empty if payment deadlines follow the current start. Otherwise the start
 *     that they last followed, and then those that unfinished work may have moved some of them to.
 */
@Json
public record Baseline(
    @Nullable WithdrawnTimes withdrawn,
    List<TierOrigin> tiers,
    List<String> deadlineStarts,
    List<Extension> extensions) {

  static final Baseline NONE = new Baseline(null, List.of(), List.of(), List.of());

  /** A withdrawn start, and the times that were withdrawn with it. */
  @Json
  public record WithdrawnTimes(
      String startsAt,
      @Nullable String endsAt,
      @Nullable String doorsAt,
      @Nullable String saleEndsAt) {

    Show applyTo(Show show) {
      return show.withTimes(startsAt, endsAt, doorsAt, show.timeZone(), saleEndsAt);
    }
  }

  /**
   * The times that a tier had for a start.
   *
   * @param move leads from those times to the current ones
   * @param bornPast whether the tier was copied to a date in the past. Buyers have never seen its
   *     times pass, so they move although they have.
   */
  @Json
  public record TierOrigin(String start, TierMove move, boolean bornPast) {
    long neededUntilMillis() {
      return bornPast ? Long.MAX_VALUE : Math.max(move.from(), move.until());
    }
  }

  /** A payment deadline that staff had granted, and the start that the event had then. */
  @Json
  public record Extension(String order, String start, long untilMillis) {}

  /** Returns the details with their last start, which may have been withdrawn since. */
  Show lastDated(Show show) {
    return withdrawn == null ? show : withdrawn.applyTo(show);
  }

  Baseline withDeadlines(List<String> starts, List<Extension> newExtensions) {
    return new Baseline(withdrawn, tiers, starts, newExtensions);
  }

  /** When all of the values have passed, so that there is nothing left to give back. */
  long neededUntilMillis() {
    if (withdrawn != null) {
      return Long.MAX_VALUE;
    }
    return Stream.of(
            tiers.stream().mapToLong(TierOrigin::neededUntilMillis),
            deadlineStarts.stream().mapToLong(start -> Instant.parse(start).toEpochMilli()),
            extensions.stream().mapToLong(Extension::untilMillis))
        .flatMapToLong(times -> times)
        .max()
        .orElse(0);
  }
}
