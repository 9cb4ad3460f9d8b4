package io.seatkeeper.simulation.check;

import io.seatkeeper.core.command.Command.EndToken;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.RoomCommand;
import io.seatkeeper.core.outcome.ApplyResult;
import io.seatkeeper.core.outcome.Change;
import io.seatkeeper.core.outcome.Change.EventChanged;
import io.seatkeeper.core.outcome.Change.ObjectChanged;
import io.seatkeeper.core.outcome.Change.OrderChanged;
import io.seatkeeper.core.outcome.Change.Reason;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.TokenView;
import io.seatkeeper.core.state.WaitingRoomView;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/**
 * Black-box checker of invariants I1 to I9 for one shard. It sees requests, responses, changes and
 * views, and knows nothing about the implementation.
 *
 * <p>After every request it checks the owner of each object of every event, the occupancy of every
 * area, the earliest deadline, and everything that the request or its changes refer to: its token,
 * buyer, order and key. {@link #checkEverything} also checks all tokens, buyers, orders and keys,
 * and compares the state hash with one computed from scratch.
 */
public final class InvariantChecker {
  private final Map<Integer, ShadowEventState> events = new TreeMap<>();

  /** Events that are active on another shard and not yet purged here. */
  private final Map<Integer, ShadowEventState> leaving = new TreeMap<>();

  private final TokenHoldingsInvariant holdings = new TokenHoldingsInvariant();
  private final DeadlineInvariant deadlineInvariant = new DeadlineInvariant();
  private final AcknowledgedBookings acknowledgedBookings = new AcknowledgedBookings();
  private final PurchaseLimitInvariant purchases = new PurchaseLimitInvariant();
  private final PaymentInvariant payments = new PaymentInvariant();
  private final FrozenGroupTracker frozenGroupTracker =
      new FrozenGroupTracker(deadlineInvariant, holdings, purchases);
  private final IdempotencyInvariant idempotency =
      new IdempotencyInvariant(group -> frozenGroupTracker.groups().contains(group));
  private List<String> faults = new ArrayList<>();
  private long position;
  private long logMillis;

  /** Checks one step, and returns one sentence per violation. */
  public List<String> check(Request request, ApplyResult fullResult, ShardView view) {
    ApplyResult result = withoutFollowUps(fullResult);
    faults = new ArrayList<>();
    position++;
    expect(view.position() == position, "the position is ", view.position());
    expect(view.logMillis() >= logMillis, "I4: log time fell to ", view.logMillis());
    logMillis = view.logMillis();
    expect(view.nextDeadlineLogMillis() > logMillis, "I4: nothing ended at ", logMillis);

    AtomicityInvariant.check(request, result, faults);
    Set<HeldObjectRef> areas = new LinkedHashSet<>();
    Set<Long> tokens = new LinkedHashSet<>();
    tokens.add(CommandTargets.tokenOf(request.command()));
    // First of all: an event that the request forgets is in a group until it is followed.
    String group = new CommandTargets(events).groupOf(request.command(), view);
    int firstOwnIndex = AtomicityInvariant.firstOwnChangeIndex(fullResult);
    trackExpiries(
        request, result, fullResult.changes().subList(0, firstOwnIndex), view, areas, tokens);
    int next = firstOwnIndex;
    while (next < fullResult.changes().size()
        && fullResult.followUps().contains(fullResult.changes().get(next))) {
      trackFollowUp(fullResult.changes().get(next++), view, areas, tokens);
    }
    if (!result.repeated()) {
      frozenGroupTracker.resumeIfActivated(result, view, faults);
    }
    purchases.recordRequestBuyer(request, result, view);
    for (Change change : fullResult.changes().subList(next, fullResult.changes().size())) {
      if (fullResult.followUps().contains(change)) {
        trackFollowUp(change, view, areas, tokens);
      } else {
        trackChange(change, view, areas, tokens);
      }
    }
    if (!result.repeated()) {
      deadlineInvariant.recordResponse(
          request, result, group == null ? "" : group, logMillis, faults);
      trackWaitingRoom(request, result, view);
      trackTokenEnd(request, result, view);
      String frozenGroup = FrozenGroupTracker.groupOf(request);
      frozenGroupTracker.suspendIfFrozen(
          request, result, frozenGroup == null ? Set.of() : eventsOf(frozenGroup), logMillis);
      acknowledgedBookings.recordResponse(request, result, view, faults);
    }
    compareEvents(view, areas);
    for (long token : tokens) {
      if (token != 0) {
        holdings.check(token, view.token(token), logMillis, faults);
      }
    }
    acknowledgedBookings.compareTouched(view, faults);
    idempotency.recordResponse(request, result, group, view, faults);
    purchases.check(request, result, view, faults);
    payments.check(request, fullResult, view, faults);
    ResaleInvariant.check(fullResult, view, faults);
    return faults;
  }

  /**
   * Checks the whole state, including the parts that no request touched.
   *
   * @param computedHash the state hash computed from scratch
   */
  public List<String> checkEverything(ShardView view, long computedHash) {
    faults = new ArrayList<>();
    if (view.stateHash() != computedHash) {
      faults.add(
          "I6: the incremental hash is %x, from scratch %x"
              .formatted(view.stateHash(), computedHash));
    }
    List<EventView> localEvents = new ArrayList<>();
    for (ShadowEventState shadowEventState : events.values()) {
      EventView event = view.event(shadowEventState.event);
      if (event != null) {
        localEvents.add(event);
        for (int area = 0; area < event.venue().areaCount(); area++) {
          ShadowEventState.checkArea(event, event.venue().objectOfArea(area), faults);
          shadowEventState.compareOwners(event, event.venue().objectOfArea(area), faults);
        }
        for (int object = 0; object < event.venue().objectCount(); object++) {
          boolean blocked = (event.stateByte(object) & 0x80) != 0;
          if (blocked == event.blockReason(object).isEmpty()) {
            faults.add("I1: event " + event.event() + " object " + object + " is oddly blocked");
          }
        }
      }
    }
    for (long token : holdings.tokens()) {
      holdings.check(token, view.token(token), logMillis, faults);
    }
    acknowledgedBookings.compare(localEvents, faults);
    idempotency.checkStillCached(view, faults);
    purchases.checkAll(view, faults);
    Set<String> stoppedGroups = new LinkedHashSet<>(frozenGroupTracker.groups());
    leaving.values().forEach(shadowEventState -> stoppedGroups.add(shadowEventState.group));
    payments.checkAll(view, stoppedGroups, faults);
    return faults;
  }

  /** Removes and returns the state of a group that was activated on another shard. */
  public MovedGroupCheckerState extractGroup(String group) {
    Set<Integer> numbers = eventsOf(group);
    Map<Integer, ShadowEventState> shadows = new TreeMap<>(events);
    shadows.keySet().retainAll(numbers);
    events.keySet().removeAll(numbers);
    leaving.putAll(shadows);
    MovedGroupCheckerState.FrozenGroup frozenGroup = frozenGroupTracker.extractGroup(group);
    return new MovedGroupCheckerState(
        frozenGroup,
        deadlineInvariant.leavingTombstones(
            frozenGroup.tombstones(), frozenGroup.since(), logMillis),
        shadows,
        acknowledgedBookings.extractEvents(numbers),
        idempotency.extractGroup(group, frozenGroup.since()),
        purchases.extractEvents(numbers),
        payments.extractEvents(numbers));
  }

  /**
   * The next step makes a group active here.
   *
   * @param logMillis the log time of that step
   */
  public void importGroup(MovedGroupCheckerState checkerState, long logMillis) {
    checkerState.events.forEach(
        (number, shadowEventState) -> events.put(number, shadowEventState.copy()));
    frozenGroupTracker.expectArrival(checkerState);
    acknowledgedBookings.importBookings(checkerState.bookings);
    idempotency.importResponses(checkerState.responses, logMillis);
    purchases.importState(checkerState.purchases);
    payments.importEntries(checkerState.payments);
  }

  private static ApplyResult withoutFollowUps(ApplyResult fullResult) {
    return fullResult.followUps().isEmpty()
        ? fullResult
        : new ApplyResult(
            fullResult.outcome(),
            fullResult.repeated(),
            fullResult.changes().stream()
                .filter(change -> !fullResult.followUps().contains(change))
                .toList());
  }

  /** A waiting list issues its own tokens, so no response has announced them. */
  private void trackFollowUp(
      Change change, ShardView view, Set<HeldObjectRef> areas, Set<Long> tokens) {
    if (change instanceof ObjectChanged objectChange && objectChange.reason() == Reason.HELD) {
      TokenView token = Objects.requireNonNull(view.token(objectChange.token()));
      deadlineInvariant.registerToken(token);
      purchases.registerToken(token.token(), token.buyer());
    }
    trackChange(change, view, areas, tokens);
  }

  private void trackWaitingRoom(Request request, ApplyResult result, ShardView view) {
    TokenView tokenView =
        result.outcome() instanceof Outcome.Entered in ? view.token(in.token()) : null;
    if (tokenView != null && !tokenView.ended()) {
      deadlineInvariant.registerToken(tokenView);
      purchases.registerToken(tokenView.token(), tokenView.buyer());
    }
    if (request.command() instanceof RoomCommand.AddTime(int number, long millis)
        && result.outcome() instanceof Outcome.Done) {
      WaitingRoomView room =
          Objects.requireNonNull(Objects.requireNonNull(view.event(number)).room());
      for (int entry = 0; entry < room.admissionCount(); entry++) {
        TokenView token = view.token(room.admission(entry).token());
        if (token != null) {
          deadlineInvariant.recordAddedTime(token, millis, faults);
        }
      }
    }
  }

  private void trackTokenEnd(Request request, ApplyResult result, ShardView view) {
    if (request.command() instanceof EndToken end && result.outcome() instanceof Outcome.Done) {
      TokenView token = view.token(end.lease().token());
      if (token != null) {
        expect(token.ended(), "I4: a token lives on after it was ended: ", token);
        deadlineInvariant.recordTokenEnd(token, faults);
      }
    }
  }

  private void expect(boolean holds, String fault, Object subject) {
    if (!holds) {
      faults.add(fault + subject);
    }
  }

  private Set<Integer> eventsOf(String group) {
    Set<Integer> numbers = new LinkedHashSet<>();
    for (ShadowEventState shadowEventState : events.values()) {
      if (shadowEventState.group.equals(group)) {
        numbers.add(shadowEventState.event);
      }
    }
    return numbers;
  }

  private void trackExpiries(
      Request request,
      ApplyResult result,
      List<Change> changes,
      ShardView view,
      Set<HeldObjectRef> areas,
      Set<Long> tokens) {
    for (Change change : changes) {
      trackChange(change, view, areas, tokens);
      if (change instanceof OrderChanged order
          && !DeadlineInvariant.republishes(request, result, order.order())) {
        deadlineInvariant.checkExpiry(order, logMillis, faults);
      }
    }
    Set<Long> expiredTokens = deadlineInvariant.expireDeadlines(logMillis);
    for (long token : expiredTokens) {
      expect(
          holdings.holdingsOf(token).isEmpty(),
          "I4: its deadline has passed, and it holds: token ",
          token);
    }
    purchases.stopTracking(expiredTokens);
  }

  private void compareEvents(ShardView view, Set<HeldObjectRef> areas) {
    int count = view.eventCount() + view.archiveTotals().events();
    expect(
        count == events.size() + leaving.size(), "events that nobody spoke of: there are ", count);
    for (ShadowEventState shadowEventState : events.values()) {
      EventView event = view.event(shadowEventState.event);
      if (event == null) {
        faults.add("event " + shadowEventState.event + " is gone without a change");
      } else {
        shadowEventState.compare(event, faults);
      }
    }
    for (HeldObjectRef place : areas) {
      ShadowEventState shadowEventState = events.get(place.event());
      EventView event = view.event(place.event());
      if (shadowEventState != null && event != null) {
        ShadowEventState.checkArea(event, place.object(), faults);
        shadowEventState.compareOwners(event, place.object(), faults);
      }
    }
  }

  private void trackChange(
      Change change, ShardView view, Set<HeldObjectRef> areas, Set<Long> tokens) {
    ShadowEventState shadowEventState =
        events.getOrDefault(change.event(), leaving.get(change.event()));
    if (shadowEventState == null) {
      EventView newEvent = view.event(change.event());
      boolean expected =
          change instanceof EventChanged fact && fact.fact() == Change.EventFact.CREATED;
      if (newEvent == null || !expected) {
        faults.add("a change of an event that does not exist: " + change);
        return;
      }
      shadowEventState = new ShadowEventState(newEvent);
      events.put(change.event(), shadowEventState);
    }
    boolean left = !events.containsKey(change.event());
    expect(
        !left || change instanceof EventChanged,
        "I1: it is active elsewhere, and changed here: ",
        change);
    shadowEventState.version++;
    expect(change.eventVersion() == shadowEventState.version, "a version was skipped: ", change);
    switch (change) {
      case ObjectChanged objectChange -> {
        boolean area = shadowEventState.isArea(objectChange.object());
        shadowEventState.applyChange(objectChange, faults);
        holdings.trackChange(objectChange, area);
        purchases.trackChange(objectChange, shadowEventState.venue);
        deadlineInvariant.checkExpiry(objectChange, logMillis, faults);
        tokens.add(objectChange.token());
        if (area) {
          areas.add(new HeldObjectRef(objectChange.event(), objectChange.object()));
        }
      }
      case OrderChanged order -> {
        // What became of its objects was told before.
      }
      case EventChanged fact -> {
        if (fact.fact() == Change.EventFact.CHART_CHANGED) {
          shadowEventState.changeVenue(
              Objects.requireNonNull(view.event(fact.event())).venue(), faults);
        }
        trackChange(fact, view.event(fact.event()) == null);
      }
    }
  }

  private void trackChange(EventChanged fact, boolean gone) {
    switch (fact.fact()) {
      case FENCED -> faults.add("an event was fenced: " + fact.detail());
      case DELETED, FORGOTTEN -> {
        // Who deletes an event can bring it back for some time.
        if (gone) {
          events.remove(fact.event());
          holdings.removeEvent(fact.event());
          purchases.stopTracking(fact.event());
          acknowledgedBookings.removeEvent(fact.event());
        }
      }
      case MOVED_AWAY ->
          expect(
              leaving.remove(fact.event()) != null,
              "I1: forgotten before it was active elsewhere: ",
              fact);
      default -> {
        // Nobody's places are concerned.
      }
    }
  }
}
