package io.seatkeeper.server.api.shop.rescheduling;

import io.seatkeeper.core.command.Command.PaperCommand;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.server.api.inventory.context.EventMetadata;
import io.seatkeeper.server.api.inventory.documents.DocumentStore;
import io.seatkeeper.server.api.inventory.documents.DocumentStore.UpdateResult;
import io.seatkeeper.server.api.inventory.documents.DocumentStore.Versioned;
import io.seatkeeper.server.api.inventory.shows.EventDetailsBodies.Rescheduling;
import io.seatkeeper.server.api.inventory.shows.EventDetailsBodies.Show;
import io.seatkeeper.server.api.inventory.shows.EventTimeRules;
import io.seatkeeper.server.api.inventory.shows.RunSchedule;
import io.seatkeeper.server.api.inventory.shows.ShowTimeParser;
import io.seatkeeper.server.api.shop.orders.OrderOperations;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import java.time.Instant;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * The one way to change an event's details (ADR 0083). It validates the times, moves the tiers, and
 * leaves deadlines and emails to the {@link FollowUpTask}. Not for event loops.
 */
public final class EventRescheduler {
  private final DocumentStore<Show> details;
  private final DocumentStore<PendingFollowUp> followUps;
  private final RunSchedule runs;
  private final TierMover tiers;

  EventRescheduler(
      DocumentStore<Show> details,
      DocumentStore<PendingFollowUp> followUps,
      RunSchedule runs,
      TierMover tiers) {
    this.details = details;
    this.followUps = followUps;
    this.runs = runs;
    this.tiers = tiers;
  }

  /**
   * Stores an event's details.
   *
   * @throws io.seatkeeper.server.problem.ProblemException if the times are rejected
   */
  public UpdateResult<Show> change(
      EventMetadata event, UnaryOperator<Show> edit, Rescheduling options)
      throws InterruptedException {
    moveTiers(event);
    UpdateResult<Show> stored =
        details.update(
            event.workspace(),
            event.key(),
            before -> {
              Show after = validate(event, before, edit.apply(before), options);
              recordFollowUp(event, before, after, options);
              return after;
            });
    moveTiers(event);
    return stored;
  }

  /** Returns the details that a change would store. */
  public Show validate(EventMetadata event, Show before, Show wanted, Rescheduling options) {
    Show after = EventTimeRules.followStart(before, wanted, options);
    EventTimeRules.requireConsistent(
        before, after, event.read((_, seen) -> seen.sale().withEnded(false).opensAtWallMillis()));
    Instant starts = ShowTimeParser.of(after).starts();
    if (starts != null
        && !starts.equals(ShowTimeParser.of(before).starts())
        && !Boolean.TRUE.equals(options.allowSameTime())) {
      String twin = runs.datesByStart(event.workspace(), event.key()).get(starts);
      if (twin != null && !twin.equals(event.key())) {
        throw Problem.of(
                ProblemCode.DATE_EXISTS,
                "The date %s of this run starts at the same time, so the seats would be sold twice. If that is intended, send rescheduling.allowSameTime."
                    .formatted(twin))
            .withPointer("/startsAt")
            .toException();
      }
    }
    return after;
  }

  /** Adds to the work that an earlier change has left. */
  private void recordFollowUp(EventMetadata event, Show before, Show after, Rescheduling options)
      throws InterruptedException {
    List<String> oldFacts = PendingFollowUp.factsOf(before);
    List<String> facts = PendingFollowUp.factsOf(after);
    if (facts.equals(oldFacts)) {
      return;
    }
    PendingFollowUp stored = followUps.get(event.workspace(), event.key()).record();
    PendingFollowUp earlier = stored.appliesTo(before) ? stored : PendingFollowUp.NONE;
    String lastStart = before.startsAt() == null ? stored.lastStart() : before.startsAt();
    Instant from = lastStart == null ? null : Instant.parse(lastStart);
    ShowTimeParser now = ShowTimeParser.of(after);
    Instant to = now.starts();
    TierMover.Plan tierPlan = new TierMover.Plan(List.of(), stored.tierOrigins());
    String deadlinesFrom = earlier.deadlinesFrom();
    if (from != null && to != null && !from.equals(to)) {
      if (!options.keeps("tiers")) {
        tierPlan = tiers.plan(event, from, to, now.zone(), stored.tierOrigins());
      }
      if (!options.keeps("payment-deadlines")) {
        // Unfinished work may have moved some deadlines already, in either direction.
        deadlinesFrom = deadlinesFrom == null ? lastStart : PendingFollowUp.UNKNOWN_START;
      }
    }
    // An event's first start is part of setting it up, so it is announced only on request.
    boolean announcesStart =
        before.startsAt() == null
            && to != null
            && (from != null || Boolean.TRUE.equals(options.notifyBuyers()));
    boolean notifies =
        (announcesStart || PendingFollowUp.contradicts(oldFacts, facts))
            && !Boolean.FALSE.equals(options.notifyBuyers());
    PendingFollowUp next =
        new PendingFollowUp(
            facts,
            tierPlan.moves(),
            deadlinesFrom,
            earlier.notifiesBuyers() || notifies,
            lastStart,
            tierPlan.advanced().isEmpty() ? null : tierPlan.advanced());
    // The work of an attempt that failed must not count for a change that declines it.
    if (next.hasWork() || next.awaitsStart() || !stored.equals(PendingFollowUp.NONE)) {
      followUps.store(event.workspace(), event.key(), PaperCommand.ANY_REVISION, next);
    }
  }

  /** Moves the tiers that a stored change has left. */
  void moveTiers(EventMetadata event) throws InterruptedException {
    Versioned<PendingFollowUp> stored = followUps.get(event.workspace(), event.key());
    PendingFollowUp pending = stored.record();
    if (!pending.tiers().isEmpty()
        && pending.appliesTo(details.get(event.workspace(), event.key()).record())) {
      tiers.apply(event, pending.tiers());
      OrderOperations.tryRun(
          () ->
              followUps.store(
                  event.workspace(), event.key(), stored.revision(), pending.withoutTiers()),
          Rejection.PAPER_CHANGED);
    }
  }
}
