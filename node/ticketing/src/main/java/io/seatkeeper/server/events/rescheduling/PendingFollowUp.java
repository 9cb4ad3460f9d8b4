package io.seatkeeper.server.events.rescheduling;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.datakinds.DocumentKind;
import io.seatkeeper.server.datakinds.DocumentKind.Archiving;
import io.seatkeeper.server.datakinds.DocumentKind.OnRestore;
import io.seatkeeper.server.datakinds.DocumentKind.QuotaClass;
import io.seatkeeper.server.datakinds.DocumentOwner;
import io.seatkeeper.server.datakinds.DocumentOwner.OnDeletion;
import io.seatkeeper.server.datakinds.DocumentOwner.OnNewDate;
import io.seatkeeper.server.datakinds.Location;
import io.seatkeeper.server.datakinds.OnGoLive;
import io.seatkeeper.server.events.details.EventDetailsBodies.Place;
import io.seatkeeper.server.events.details.EventDetailsBodies.Show;
import io.seatkeeper.server.events.details.ShowTimeParser;
import io.seatkeeper.server.events.rescheduling.Baseline.WithdrawnTimes;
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
 * @param deadlinesFrom only in documents without a baseline: the start that deadlines still follow
 * @param lastStart only in documents without a baseline: the start before the change
 * @param baseline counts if the details have the facts
 * @param previousBaseline counts if they do not, because the change has failed
 */
@Json
public record PendingFollowUp(
    List<String> facts,
    List<TierMove> tiers,
    @Nullable String deadlinesFrom,
    boolean notifiesBuyers,
    @Nullable String lastStart,
    @Nullable Baseline baseline,
    @Nullable Baseline previousBaseline) {

  static final PendingFollowUp NONE =
      new PendingFollowUp(List.of(), List.of(), null, false, null, null, null);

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

  /** A document that has no work, and only keeps a baseline for the next change. */
  static PendingFollowUp keeping(Show show, Baseline baseline) {
    return new PendingFollowUp(factsOf(show), List.of(), null, false, null, baseline, null);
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
        .anyMatch(i -> !before.get(i).isEmpty() && !before.get(i).equals(after.get(i)));
  }

  boolean appliesTo(Show show) {
    return facts.equals(factsOf(show));
  }

  /** Returns the baseline that belongs to an event's stored details. */
  Baseline baselineFor(Show show) {
    Baseline storedBaseline = appliesTo(show) ? baseline : previousBaseline;
    if (storedBaseline != null) {
      return storedBaseline;
    }
    // A document without a baseline has left the other times of a withdrawn start in the details.
    String withdrawnStart = show.startsAt() == null ? lastStart : null;
    String oldStart = appliesTo(show) && deadlinesFrom != null ? deadlinesFrom : withdrawnStart;
    return new Baseline(
        withdrawnStart == null
            ? null
            : new WithdrawnTimes(withdrawnStart, show.endsAt(), show.doorsAt(), show.saleEndsAt()),
        List.of(),
        Stream.ofNullable(oldStart).toList(),
        List.of());
  }

  PendingFollowUp withoutTiers() {
    return new PendingFollowUp(
        facts, List.of(), deadlinesFrom, notifiesBuyers, lastStart, baseline, previousBaseline);
  }

  PendingFollowUp withBaseline(Baseline current) {
    return new PendingFollowUp(facts, tiers, null, notifiesBuyers, null, current, previousBaseline);
  }
}
