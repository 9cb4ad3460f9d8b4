package io.seatkeeper.server.api.admin.reconciliation;

import io.seatkeeper.server.api.inventory.documents.DocumentStore;
import io.seatkeeper.server.api.inventory.shows.EventDetailsBodies.Show;
import io.seatkeeper.server.api.inventory.shows.RunSchedule;
import io.seatkeeper.server.api.inventory.shows.ShowTimeParser;
import io.seatkeeper.server.api.inventory.undecided.EventChange;
import io.seatkeeper.server.api.inventory.undecided.LaterEventChanges;
import java.time.Instant;
import java.util.HashSet;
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

  /**
   * Returns whether a date may take its later start although another date has it. If that one has
   * yet to leave, this is noted with its pending change.
   *
   * @param applied whether the same decision applies the later date of the event with a key
   */
  public boolean claim(String workspace, String key, Predicate<String> applied)
      throws InterruptedException {
    Map<Instant, String> dates = runs.datesByStart(workspace, key);
    String occupant = occupantOfLaterStart(workspace, key, dates);
    if (occupant == null) {
      return false;
    }
    if (undecided.getResident(workspace, key).sameTimeAs().contains(occupant)) {
      return true;
    }
    if (!isLeaving(workspace, occupant)
        || !(applied.test(occupant) || isInSwap(workspace, key, dates))) {
      return false;
    }
    undecided.replace(workspace, occupant, stored -> stored.withDisplacedBy(key));
    return true;
  }

  /** Returns why a date cannot keep its restored start; empty if it can. */
  public String findDiscardConflict(String workspace, String key) {
    String other = undecided.getResident(workspace, key).displacedBy();
    Instant starts = currentStart(workspace, key);
    return other != null
            && starts != null
            && starts.equals(currentStart(workspace, other))
            && runs.cancellations().find(workspace, other) == null
            && runs.cancellations().find(workspace, key) == null
        ? "The date %s has taken its time, so the seats would be sold twice. Apply this change too, or move one of them."
            .formatted(other)
        : "";
  }

  /** Whether dates wait for each other's times in a circle, so that one of them must go first. */
  private boolean isInSwap(String workspace, String key, Map<Instant, String> dates) {
    Set<String> seen = new HashSet<>();
    String next = occupantOfLaterStart(workspace, key, dates);
    while (next != null && isLeaving(workspace, next) && seen.add(next)) {
      next = occupantOfLaterStart(workspace, next, dates);
    }
    return seen.contains(key);
  }

  private @Nullable String occupantOfLaterStart(
      String workspace, String key, Map<Instant, String> dates) {
    Instant wanted = startOf(undecided.getResident(workspace, key).later());
    String occupant = wanted == null ? null : dates.get(wanted);
    return key.equals(occupant) ? null : occupant;
  }

  private boolean isLeaving(String workspace, String key) {
    LaterEventChanges stored = undecided.getResident(workspace, key);
    return stored.changes().contains(EventChange.DATE)
        && !Objects.equals(startOf(stored.later()), currentStart(workspace, key));
  }

  private @Nullable Instant currentStart(String workspace, String key) {
    return startOf(runs.eventDetails().get(workspace, key).record());
  }

  private static @Nullable Instant startOf(Show show) {
    return ShowTimeParser.of(show).starts();
  }
}
