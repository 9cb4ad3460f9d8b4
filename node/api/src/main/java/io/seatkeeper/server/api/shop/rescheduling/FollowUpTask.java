package io.seatkeeper.server.api.shop.rescheduling;

import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.api.inventory.context.EventDirectory;
import io.seatkeeper.server.api.inventory.context.EventMetadata;
import io.seatkeeper.server.api.inventory.documents.DocumentStore;
import io.seatkeeper.server.api.inventory.documents.DocumentStore.Versioned;
import io.seatkeeper.server.api.inventory.shows.EventCancellationStore;
import io.seatkeeper.server.api.inventory.shows.EventDetailsBodies.Show;
import io.seatkeeper.server.api.inventory.shows.EventSchedule;
import io.seatkeeper.server.api.inventory.shows.ShowTimeParser;
import io.seatkeeper.server.api.inventory.watch.EventVisit;
import io.seatkeeper.server.api.shop.mails.NotificationService;
import java.time.Duration;
import java.time.Instant;

/** Completes each {@link PendingFollowUp}. Runs on the leader of the personal data log. */
record FollowUpTask(
    EventDirectory events,
    DocumentStore<Show> details,
    DocumentStore<PendingFollowUp> followUps,
    EventCancellationStore cancellations,
    EventRescheduler rescheduler,
    DeadlineMover deadlines,
    NotificationService notifications,
    TimeSource time) {

  /** Changes that follow each other this closely cause one email. */
  private static final Duration SETTLING = Duration.ofSeconds(5);

  /** A request that has not stored its details by then has failed. */
  private static final Duration ABANDONED = Duration.ofHours(1);

  void visit(EventVisit visit) throws InterruptedException {
    if (followUps.findResident(visit.workspace(), visit.key()).isEmpty()) {
      return;
    }
    Versioned<PendingFollowUp> stored = followUps.get(visit.workspace(), visit.key());
    Versioned<Show> show = details.get(visit.workspace(), visit.key());
    boolean applies = stored.record().appliesTo(show.record());
    long due = stored.storedWallMillis() + (applies ? SETTLING : ABANDONED).toMillis();
    if (time.millis() < due) {
      visit.repeatAt(due);
    } else if (applies && !stored.record().tiers().isEmpty()) {
      // That changes the document, which causes another visit.
      rescheduler.moveTiers(visit.findIn(events));
    } else {
      if (applies && cancellations.find(visit.workspace(), visit.key()) == null) {
        complete(visit.findIn(events), stored.record(), show);
      }
      long neededUntil = stored.record().neededUntilMillis();
      if (!applies || neededUntil <= time.millis()) {
        followUps.delete(visit.workspace(), visit.key(), stored.revision());
      } else if (stored.record().hasWork()) {
        followUps.store(
            visit.workspace(), visit.key(), stored.revision(), stored.record().withoutWork());
      } else if (!stored.record().awaitsStart()) {
        visit.repeatAt(neededUntil);
      }
    }
  }

  private void complete(EventMetadata event, PendingFollowUp pending, Versioned<Show> show)
      throws InterruptedException {
    Instant starts = ShowTimeParser.of(show.record()).starts();
    String from = pending.deadlinesFrom();
    if (from != null && starts != null && !starts.equals(Instant.parse(from))) {
      deadlines.apply(event, Instant.parse(from), starts);
    }
    if (pending.notifiesBuyers()
        && notifications.isMailEnabled()
        && EventSchedule.endTime(show.record()).isAfter(time.instant())) {
      notifications.announceChange(event, details.editionOf(show));
    }
  }
}
