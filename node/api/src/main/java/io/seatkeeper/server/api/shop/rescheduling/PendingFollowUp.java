package io.seatkeeper.server.api.shop.rescheduling;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.api.inventory.shows.EventDetailsBodies.Place;
import io.seatkeeper.server.api.inventory.shows.EventDetailsBodies.Show;
import io.seatkeeper.server.api.inventory.shows.ShowTimeParser;
import io.seatkeeper.server.lifecycle.DocumentKind;
import io.seatkeeper.server.lifecycle.DocumentKind.Archiving;
import io.seatkeeper.server.lifecycle.DocumentKind.OnRestore;
import io.seatkeeper.server.lifecycle.DocumentKind.QuotaClass;
import io.seatkeeper.server.lifecycle.DocumentOwner;
import io.seatkeeper.server.lifecycle.DocumentOwner.OnDeletion;
import io.seatkeeper.server.lifecycle.DocumentOwner.OnNewDate;
import io.seatkeeper.server.lifecycle.Location;
import io.seatkeeper.server.lifecycle.OnGoLive;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What is left to do after a change of an event's time or venue. It is stored before the details,
 * and counts only once they have its facts, so a crash neither loses nor invents any work.
 *
 * @param facts see {@link #factsOf}
 * @param deadlinesFrom the start that payment deadlines still refer to; null if they stay
 * @param lastStart the start before the change. It is kept for as long as the event has none.
 * @param advancedTiers kept until their original times have passed; null for none
 */
@Json
public record PendingFollowUp(
    List<String> facts,
    List<TierMove> tiers,
    @Nullable String deadlinesFrom,
    boolean notifiesBuyers,
    @Nullable String lastStart,
    @Nullable List<AdvancedTier> advancedTiers) {

  static final PendingFollowUp NONE =
      new PendingFollowUp(List.of(), List.of(), null, false, null, null);

  /** After a start in the past, {@link DeadlineMover} moves deadlines in both directions. */
  static final String UNKNOWN_START = Instant.EPOCH.toString();

  public static final DocumentKind<PendingFollowUp> KIND =
      new DocumentKind<>(
          "rescheduling/",
          PendingFollowUp.class,
          NONE,
          new DocumentOwner.EventKey(OnNewDate.SKIP, OnDeletion.DELETE),
          Location.CELL,
          OnGoLive.SKIP_SALES,
          OnRestore.ROLL_BACK,
          Archiving.WITH_EVENT,
          QuotaClass.NORMAL);

  /** The old and new times of a ticket type's tier, in epoch milliseconds; 0 for none. */
  @Json
  public record TierMove(String ticketType, long from, long until, long newFrom, long newUntil) {}

  /**
   * A tier that an earlier start has brought forward. The next change of the start moves its
   * original times, so that correcting a mistake also revives a tier that the mistake has ended.
   *
   * @param start the start to which the move's old times belong
   */
  @Json
  public record AdvancedTier(String start, TierMove move) {
    /** When all of the original times have passed, so that there is nothing left to give back. */
    long expiresAtMillis() {
      return Math.max(move.from(), move.until());
    }
  }

  List<AdvancedTier> tierOrigins() {
    return advancedTiers == null ? List.of() : advancedTiers;
  }

  /** Until when the next change needs this document, even if it has no work. */
  long neededUntilMillis() {
    return awaitsStart()
        ? Long.MAX_VALUE
        : tierOrigins().stream().mapToLong(AdvancedTier::expiresAtMillis).max().orElse(0);
  }

  /** What buyers must know: the start, the door time and the venue. Missing ones are empty. */
  static List<String> factsOf(Show show) {
    ShowTimeParser times = ShowTimeParser.of(show);
    Place place = Objects.requireNonNullElse(show.place(), new Place("", null, null, null, null));
    return Stream.<@Nullable Object>of(
            times.starts(), times.doors(), place.name(), place.street(), place.town())
        .map(fact -> Objects.toString(fact, ""))
        .toList();
  }

  /** Whether a change takes back a fact that buyers may rely on, rather than only adding one. */
  static boolean contradicts(List<String> before, List<String> after) {
    return IntStream.range(0, before.size())
        .anyMatch(at -> !before.get(at).isEmpty() && !before.get(at).equals(after.get(at)));
  }

  boolean appliesTo(Show show) {
    return facts.equals(factsOf(show));
  }

  boolean hasWork() {
    return !tiers.isEmpty() || deadlinesFrom != null || notifiesBuyers;
  }

  PendingFollowUp withoutTiers() {
    return new PendingFollowUp(
        facts, List.of(), deadlinesFrom, notifiesBuyers, lastStart, advancedTiers);
  }

  /** Whether the event was postponed to a date that has yet to be announced. */
  boolean awaitsStart() {
    return lastStart != null && facts.getFirst().isEmpty();
  }

  PendingFollowUp withoutWork() {
    return new PendingFollowUp(facts, List.of(), null, false, lastStart, advancedTiers);
  }
}
