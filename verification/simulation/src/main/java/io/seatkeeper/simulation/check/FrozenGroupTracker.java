package io.seatkeeper.simulation.check;

import io.seatkeeper.core.command.Command.FreezeGroup;
import io.seatkeeper.core.command.Command.UnfreezeGroup;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.outcome.ApplyResult;
import io.seatkeeper.core.outcome.Outcome.GroupActivated;
import io.seatkeeper.core.outcome.Outcome.GroupForgotten;
import io.seatkeeper.core.outcome.Outcome.GroupFrozen;
import io.seatkeeper.core.outcome.Outcome.GroupUnfrozen;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.simulation.check.DeadlineInvariant.Tombstone;
import io.seatkeeper.simulation.check.MovedGroupCheckerState.Parked;
import io.seatkeeper.simulation.check.MovedGroupCheckerState.Stopped;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Tracks frozen placement groups. Their holds are suspended with their remaining time and resume
 * when the group becomes active again, on this shard or another.
 */
final class FrozenGroupTracker {
  private final DeadlineInvariant deadlineInvariant;
  private final TokenHoldingsInvariant invariant;
  private final PurchaseLimitInvariant limitInvariant;
  private final Map<String, Stopped> stopped = new LinkedHashMap<>();

  /** Groups that are active on another shard and still frozen here. */
  private final Set<String> left = new HashSet<>();

  private @Nullable MovedGroupCheckerState arriving;

  FrozenGroupTracker(
      DeadlineInvariant deadlineInvariant,
      TokenHoldingsInvariant invariant,
      PurchaseLimitInvariant limitInvariant) {
    this.deadlineInvariant = deadlineInvariant;
    this.invariant = invariant;
    this.limitInvariant = limitInvariant;
  }

  Set<String> groups() {
    return stopped.keySet();
  }

  /** Announces that the next step activates a group from another shard. */
  void expect(MovedGroupCheckerState checkerState) {
    arriving = checkerState;
  }

  /** Called after expiries and before the request's own changes. */
  void before(ApplyResult applied, ShardView view, List<String> faults) {
    long logMillis = view.logMillis();
    if (applied.outcome() instanceof GroupUnfrozen unfrozen) {
      if (left.contains(unfrozen.group())) {
        faults.add("I1: a stale copy of a group that has left was unfrozen: " + unfrozen);
      }
      Stopped here = stopped.remove(unfrozen.group());
      if (here != null) {
        goOn(here, logMillis);
      }
    } else if (applied.outcome() instanceof GroupActivated && arriving != null) {
      goOn(arriving.stopped, logMillis);
      for (Tombstone tombstone : arriving.tombstones) {
        deadlineInvariant.arrive(tombstone, view.token(tombstone.token()), logMillis, faults);
      }
      arriving = null;
    }
  }

  /** Called after the request's own changes. */
  void after(Request request, ApplyResult applied, Set<Integer> eventsOfGroup, long logMillis) {
    if (applied.outcome() instanceof GroupFrozen frozen
        && request.command() instanceof FreezeGroup
        && !stopped.containsKey(frozen.group())
        && !left.contains(frozen.group())) {
      stopped.put(frozen.group(), stop(frozen.group(), eventsOfGroup, logMillis));
    } else if (applied.outcome() instanceof GroupForgotten forgotten) {
      left.remove(forgotten.group());
    }
  }

  Stopped take(String group) {
    Stopped taken = stopped.remove(group);
    if (taken == null) {
      throw new IllegalStateException("a group left that was not stopped: " + group);
    }
    left.add(group);
    return taken;
  }

  private Stopped stop(String group, Set<Integer> events, long logMillis) {
    List<Parked> parked = new ArrayList<>();
    for (long token : List.copyOf(invariant.tokens())) {
      Map<HeldObjectRef, Integer> taken = invariant.take(token, events);
      if (!taken.isEmpty()) {
        parked.add(
            new Parked(
                token,
                limitInvariant.buyerOf(token),
                deadlineInvariant.remaining(token, logMillis),
                taken));
      }
    }
    return new Stopped(
        logMillis,
        parked,
        deadlineInvariant.takeOrders(group, logMillis),
        deadlineInvariant.tombstones());
  }

  private void goOn(Stopped group, long logMillis) {
    for (Parked token : group.parked()) {
      token.holdings().forEach((place, quantity) -> invariant.add(token.token(), place, quantity));
      deadlineInvariant.giveToken(token.token(), token.remaining(), logMillis);
      limitInvariant.learn(token.token(), token.buyer());
    }
    deadlineInvariant.giveOrders(group.orders(), logMillis);
  }

  /** Returns the group that a request freezes or unfreezes; null for any other request. */
  static @Nullable String groupOf(Request request) {
    return switch (request.command()) {
      case FreezeGroup freeze -> freeze.group();
      case UnfreezeGroup unfreeze -> unfreeze.group();
      default -> null;
    };
  }
}
