package io.seatkeeper.server.events.rescheduling;

import io.seatkeeper.core.command.Command.DocumentCommand;
import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.events.details.EventDetailsBodies.Rescheduling;
import io.seatkeeper.server.events.details.EventDetailsBodies.Show;
import io.seatkeeper.server.events.details.EventTimeRules;
import io.seatkeeper.server.events.details.RunSchedule;
import io.seatkeeper.server.events.details.ShowTimeParser;
import io.seatkeeper.server.events.rescheduling.Baseline.TierOrigin;
import io.seatkeeper.server.events.rescheduling.Baseline.WithdrawnTimes;
import io.seatkeeper.server.events.rescheduling.PendingFollowUp.TierMove;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.documents.DocumentStore;
import io.seatkeeper.server.state.documents.DocumentStore.UpdateResult;
import io.seatkeeper.server.state.documents.DocumentStore.Versioned;
import io.seatkeeper.server.state.events.EventMetadata;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The one way to change an event's details (ADR 0083). It validates the times, moves the tiers, and
 * leaves deadlines and emails to the {@link FollowUpTask}. Not for event loops.
 */
public final class EventRescheduler {
  /** This bounds the document if changes keep coming before their follow-up has finished. */
  private static final int MAX_DEADLINE_STARTS = 20;

  private final DocumentStore<Show> details;
  private final DocumentStore<PendingFollowUp> followUps;
  private final RunSchedule runs;
  private final TierMover tiers;
  private final TimeSource time;

  EventRescheduler(
      DocumentStore<Show> details,
      DocumentStore<PendingFollowUp> followUps,
      RunSchedule runs,
      TierMover tiers,
      TimeSource time) {
    this.details = details;
    this.followUps = followUps;
    this.runs = runs;
    this.tiers = tiers;
    this.time = time;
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
    UpdateResult<Show> result =
        details.update(
            event.workspace(),
            event.key(),
            before -> {
              Show show = edit.apply(before);
              Show after = validate(event, before, show, options);
              recordFollowUp(new Change(event, before, show, after, options));
              return after;
            });
    moveTiers(event);
    return result;
  }

  /** Returns the details that a change would store. */
  public Show validate(EventMetadata event, Show before, Show show, Rescheduling options) {
    Baseline baseline = followUps.get(event.workspace(), event.key()).record().baselineFor(before);
    Show after = EventTimeRules.followStart(before, baseline.lastDated(before), show, options);
    EventTimeRules.requireConsistent(
        before, after, event.read((_, view) -> view.sale().withEnded(false).opensAtWallMillis()));
    Instant starts = ShowTimeParser.of(after).starts();
    if (starts != null
        && !starts.equals(ShowTimeParser.of(before).starts())
        && !Boolean.TRUE.equals(options.allowSameTime())) {
      List<String> twins = runs.datesByStart(event.workspace(), event.key()).get(starts);
      if (twins != null && !twins.getFirst().equals(event.key())) {
        throw Problem.of(
                ProblemCode.DATE_EXISTS,
                "The date %s of this run starts at the same time, so the seats would be sold twice. If that is intended, send rescheduling.allowSameTime."
                    .formatted(twins.getFirst()))
            .withPointer("/startsAt")
            .toException();
      }
    }
    return after;
  }

  /** Returns an event's details with their last start, which may have been withdrawn since. */
  public Show lastDatedDetails(EventMetadata event) {
    Show show = details.get(event.workspace(), event.key()).record();
    return followUps.get(event.workspace(), event.key()).record().baselineFor(show).lastDated(show);
  }

  /** Lets the tiers of a new date in the past follow its start when that is corrected. */
  public void recordCopy(String workspace, String key, Show show, Prices prices)
      throws InterruptedException {
    Instant starts = ShowTimeParser.of(show).starts();
    if (starts == null || futureStart(show) != null) {
      return;
    }
    List<TierOrigin> origins = TierMover.originsOfPastCopy(prices, starts);
    if (!origins.isEmpty() && followUps.get(workspace, key).revision() == 0) {
      Baseline baseline = new Baseline(null, origins, List.of(), List.of());
      followUps.store(
          workspace, key, DocumentCommand.ANY_REVISION, PendingFollowUp.keeping(show, baseline));
    }
  }

  /** Tiers and deadlines follow no other start: one in the past is a typing error or history. */
  @Nullable Instant futureStart(Show show) {
    Instant starts = ShowTimeParser.of(show).starts();
    return starts != null && starts.isAfter(time.instant()) ? starts : null;
  }

  /**
   * @param wanted the details as they were requested
   * @param after the details as they will be stored
   */
  private record Change(
      EventMetadata event, Show before, Show wanted, Show after, Rescheduling options) {}

  private void recordFollowUp(Change change) throws InterruptedException {
    if (PendingFollowUp.factsOf(change.after()).equals(PendingFollowUp.factsOf(change.before()))) {
      return;
    }
    EventMetadata event = change.event();
    // The work of an attempt that failed must not count for a change that declines it.
    if (followUps.get(event.workspace(), event.key()).revision() != 0
        || !isEmpty(followUp(change, PendingFollowUp.NONE), change.after())) {
      var _ =
          followUps.update(event.workspace(), event.key(), current -> followUp(change, current));
    }
  }

  private static boolean isEmpty(PendingFollowUp followUp, Show show) {
    return followUp.tiers().isEmpty()
        && !followUp.notifiesBuyers()
        && followUp.baselineFor(show).equals(Baseline.NONE);
  }

  /** Adds to the work that an earlier change has left. */
  private PendingFollowUp followUp(Change change, PendingFollowUp current) {
    Show before = change.before();
    Baseline previous = current.baselineFor(before);
    Baseline next = previous;
    List<TierMove> moves = List.of();
    if (!Objects.equals(
        ShowTimeParser.of(before).starts(), ShowTimeParser.of(change.after()).starts())) {
      TierMover.Plan plan = planTiers(change, previous);
      Baseline deadlines = planDeadlines(change, previous);
      moves = plan.moves();
      next =
          new Baseline(
              withdrawnBy(change),
              plan.origins(),
              deadlines.deadlineStarts(),
              deadlines.extensions());
    }
    List<String> facts = PendingFollowUp.factsOf(change.after());
    boolean isEmailPending = current.appliesTo(before) && current.notifiesBuyers();
    // Even a change that is undone at once is announced: somebody may have bought in between.
    boolean notifies = isEmailPending || isAnnounced(change, previous);
    return new PendingFollowUp(facts, moves, null, notifies, null, next, previous);
  }

  private TierMover.Plan planTiers(Change change, Baseline previous) {
    Instant to = futureStart(change.after());
    if (to != null && change.options().keeps("tiers")) {
      // The tiers now belong to the new start as they are.
      return new TierMover.Plan(List.of(), List.of());
    }
    return tiers.plan(
        change.event(),
        futureStart(change.before()),
        to,
        ShowTimeParser.of(change.after()).zone(),
        previous.tiers());
  }

  private Baseline planDeadlines(Change change, Baseline previous) {
    List<String> starts = new ArrayList<>(previous.deadlineStarts());
    boolean isUnfinished = !starts.isEmpty() && futureStart(change.before()) != null;
    if (!isUnfinished
        && futureStart(change.after()) != null
        && change.options().keeps("payment-deadlines")) {
      // The deadlines now belong to the new start as they are.
      return previous.withDeadlines(List.of(), List.of());
    }
    String from = change.before().startsAt();
    if (from != null && (starts.isEmpty() || isUnfinished) && !starts.contains(from)) {
      starts.add(from);
    }
    if (starts.size() > MAX_DEADLINE_STARTS) {
      starts.remove(1);
    }
    return previous.withDeadlines(starts, previous.extensions());
  }

  /** A time that the request itself removes does not come back with the next start. */
  private static @Nullable WithdrawnTimes withdrawnBy(Change change) {
    String starts = change.before().startsAt();
    Show show = change.wanted();
    Show after = change.after();
    return starts == null || after.startsAt() != null
        ? null
        : new WithdrawnTimes(
            starts,
            after.endsAt() == null ? show.endsAt() : null,
            after.doorsAt() == null ? show.doorsAt() : null,
            after.saleEndsAt() == null ? show.saleEndsAt() : null);
  }

  private static boolean isAnnounced(Change change, Baseline previous) {
    Boolean requested = change.options().notifyBuyers();
    // An event's first start is part of setting it up, so it is announced only on request.
    boolean announcesStart =
        change.before().startsAt() == null
            && change.after().startsAt() != null
            && (previous.withdrawn() != null || Boolean.TRUE.equals(requested));
    boolean contradicts =
        PendingFollowUp.contradicts(
            PendingFollowUp.factsOf(change.before()), PendingFollowUp.factsOf(change.after()));
    return (announcesStart || contradicts) && !Boolean.FALSE.equals(requested);
  }

  /** Moves the tiers that a stored change has left. */
  void moveTiers(EventMetadata event) throws InterruptedException {
    Versioned<PendingFollowUp> document = followUps.get(event.workspace(), event.key());
    PendingFollowUp followUp = document.record();
    if (!followUp.tiers().isEmpty()
        && followUp.appliesTo(details.get(event.workspace(), event.key()).record())) {
      tiers.apply(event, followUp.tiers());
      CommandDispatcher.tryRun(
          () ->
              followUps.store(
                  event.workspace(), event.key(), document.revision(), followUp.withoutTiers()),
          Rejection.PAPER_CHANGED);
    }
  }
}
