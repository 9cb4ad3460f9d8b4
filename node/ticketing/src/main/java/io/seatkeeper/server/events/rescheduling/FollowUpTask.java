package io.seatkeeper.server.events.rescheduling;

import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.events.cancellation.store.EventCancellationStore;
import io.seatkeeper.server.events.details.EventDetailsBodies.Show;
import io.seatkeeper.server.events.details.EventSchedule;
import io.seatkeeper.server.mail.notifications.NotificationService;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.documents.DocumentStore;
import io.seatkeeper.server.state.documents.DocumentStore.Versioned;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.watch.EventVisit;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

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
    Versioned<PendingFollowUp> document = followUps.get(visit.workspace(), visit.key());
    Versioned<Show> show = details.get(visit.workspace(), visit.key());
    boolean applies = document.record().appliesTo(show.record());
    long dueMillis = document.storedWallMillis() + (applies ? SETTLING : ABANDONED).toMillis();
    if (time.millis() < dueMillis) {
      visit.repeatAt(dueMillis);
    } else if (applies && !document.record().tiers().isEmpty()) {
      // That changes the document, which causes another visit.
      rescheduler.moveTiers(visit.findIn(events));
    } else {
      // A request that changes the document meanwhile takes over its work, and causes another
      // visit.
      CommandDispatcher.tryRun(
          () -> {
            finish(visit, document, show);
            return true;
          },
          Rejection.PAPER_CHANGED);
    }
  }

  /** Does the remaining work, and keeps the baseline for as long as a change may need it. */
  private void finish(EventVisit visit, Versioned<PendingFollowUp> document, Versioned<Show> show)
      throws InterruptedException {
    PendingFollowUp followUp = document.record();
    Baseline baseline = followUp.baselineFor(show.record());
    long revision = document.revision();
    if (followUp.appliesTo(show.record())
        && cancellations.find(visit.workspace(), visit.key()) == null) {
      EventMetadata event = visit.findIn(events);
      // Deadlines wait for a start in the future, because no other may end reservations.
      Instant starts = rescheduler.futureStart(show.record());
      DeadlineMover.Plan plan =
          starts == null || baseline.deadlineStarts().isEmpty()
              ? null
              : deadlines.plan(event, baseline, starts);
      if (plan != null) {
        baseline = baseline.withDeadlines(baseline.deadlineStarts(), plan.extensions());
      }
      // The extensions are stored before the deadlines lose them.
      PendingFollowUp startedFollowUp = followUp.withBaseline(baseline);
      if (!startedFollowUp.equals(followUp)) {
        revision =
            DocumentStore.revisionOf(
                followUps.store(visit.workspace(), visit.key(), revision, startedFollowUp));
      }
      if (plan != null) {
        deadlines.apply(event, plan.moves());
        baseline = baseline.withDeadlines(List.of(), plan.extensions());
      }
      if (followUp.notifiesBuyers()
          && notifications.isMailEnabled()
          && EventSchedule.endTime(show.record()).isAfter(time.instant())) {
        notifications.forEvents().announceChange(event, details.editionOf(show));
      }
    }
    PendingFollowUp finishedFollowUp = PendingFollowUp.keeping(show.record(), baseline);
    long neededUntil = baseline.neededUntilMillis();
    if (neededUntil <= time.millis()) {
      followUps.delete(visit.workspace(), visit.key(), revision);
    } else if (!finishedFollowUp.equals(followUp)) {
      followUps.store(visit.workspace(), visit.key(), revision, finishedFollowUp);
    } else if (neededUntil != Long.MAX_VALUE) {
      visit.repeatAt(neededUntil);
    }
  }
}
