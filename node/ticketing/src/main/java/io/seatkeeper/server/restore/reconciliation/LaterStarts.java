package io.seatkeeper.server.restore.reconciliation;

import io.seatkeeper.server.events.details.EventDetailsBodies.Show;
import io.seatkeeper.server.events.details.RunSchedule;
import io.seatkeeper.server.events.details.ShowTimeParser;
import io.seatkeeper.server.restore.records.EventChange;
import io.seatkeeper.server.restore.records.LaterEventChanges;
import io.seatkeeper.server.state.documents.DocumentStore;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Lets the dates of a run take their later starts, without leaving two at one time unless the
 * organiser wanted that. Not for event loops.
 */
public record LaterStarts(DocumentStore<LaterEventChanges> undecided, RunSchedule runs) {

  private static final String SAME_TIME =
      "The date %s of this run would start at the same time, so the seats would be sold twice. ";

  /**
   * Returns why a date cannot take its later start; empty if it can. It may join a date whose own
   * pending change will separate them, because that change then cannot be discarded.
   *
   * @param isApplied whether the same decision applies the later date of the event with a key
   */
  public String findApplyConflict(String workspace, String key, Predicate<String> isApplied) {
    LaterEventChanges changes = undecided.getResident(workspace, key);
    if (!isLeaving(workspace, key) || changes.mayEndEvent() || isCancelled(workspace, key)) {
      return "";
    }
    Map<Instant, List<String>> dates = runs.datesByStart(workspace, key);
    for (String other : obstaclesOf(workspace, key, dates)) {
      if (!isLeaving(workspace, other)) {
        return SAME_TIME.formatted(other)
            + "Discard this change, or end the quarantine and move or cancel that date first.";
      }
      if (!isApplied.test(other) && !waitsFor(workspace, other, key, dates, new HashSet<>())) {
        return SAME_TIME.formatted(other) + "Apply its later date first, or discard this change.";
      }
    }
    return "";
  }

  /** Returns why a date cannot stay at its start without a change; empty if it can. */
  public String findDiscardConflict(String workspace, String key, EventChange change) {
    LaterEventChanges changes = undecided.getResident(workspace, key);
    Instant starts = currentStart(workspace, key);
    boolean isRestored = Objects.equals(starts, startOf(changes.restored()));
    boolean isLater = Objects.equals(starts, startOf(changes.later()));
    // Any other start was set after the restore, and has been checked then.
    if (starts == null
        || !(isRestored || isLater)
        || isCancelled(workspace, key)
        || (change != EventChange.DATE && isLeaving(workspace, key))) {
      return "";
    }
    return runs.datesByStart(workspace, key).getOrDefault(starts, List.of()).stream()
        .filter(other -> !other.equals(key))
        .filter(other -> !(isRestored && changes.restoredSameTimeAs().contains(other)))
        .filter(other -> !(isLater && changes.sameTimeAs().contains(other)))
        .findFirst()
        .map(other ->
            SAME_TIME.formatted(other)
                + "Apply this change, or end the quarantine and move or cancel that date"
                + " first.")
        .orElse("");
  }

  /** Whether one date waits for another's time, so that a swap must begin with either of them. */
  private boolean waitsFor(
      String workspace,
      String key,
      String target,
      Map<Instant, List<String>> dates,
      Set<String> seenKeys) {
    return isLeaving(workspace, key)
        && seenKeys.add(key)
        && obstaclesOf(workspace, key, dates).stream()
            .anyMatch(other ->
                other.equals(target) || waitsFor(workspace, other, target, dates, seenKeys));
  }

  /** The dates that have a date's later start, and did not share it at the end of the backup. */
  private List<String> obstaclesOf(String workspace, String key, Map<Instant, List<String>> dates) {
    LaterEventChanges changes = undecided.getResident(workspace, key);
    Instant newStart = startOf(changes.later());
    return newStart == null
        ? List.of()
        : dates.getOrDefault(newStart, List.of()).stream()
            .filter(other -> !changes.sameTimeAs().contains(other))
            .toList();
  }

  private boolean isCancelled(String workspace, String key) {
    return runs.cancellations().find(workspace, key) != null;
  }

  private boolean isLeaving(String workspace, String key) {
    LaterEventChanges changes = undecided.getResident(workspace, key);
    return changes.changes().contains(EventChange.DATE)
        && !Objects.equals(startOf(changes.later()), currentStart(workspace, key));
  }

  private @Nullable Instant currentStart(String workspace, String key) {
    return startOf(runs.eventDetails().get(workspace, key).record());
  }

  private static @Nullable Instant startOf(Show show) {
    return ShowTimeParser.of(show).starts();
  }
}
