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
import io.seatkeeper.simulation.check.MovedGroupCheckerState.FrozenGroup;
import io.seatkeeper.simulation.check.MovedGroupCheckerState.SuspendedToken;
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
  private final TokenHoldingsInvariant holdingsInvariant;
  private final PurchaseLimitInvariant limitInvariant;
  private final Map<String, FrozenGroup> frozenGroups = new LinkedHashMap<>();

  /** Groups that are active on another shard and still frozen here. */
  private final Set<String> movedGroups = new HashSet<>();

  private @Nullable MovedGroupCheckerState arriving;

  FrozenGroupTracker(
      DeadlineInvariant deadlineInvariant,
      TokenHoldingsInvariant holdingsInvariant,
      PurchaseLimitInvariant limitInvariant) {
    this.deadlineInvariant = deadlineInvariant;
    this.holdingsInvariant = holdingsInvariant;
    this.limitInvariant = limitInvariant;
  }

  Set<String> groups() {
    return frozenGroups.keySet();
  }

  /** Announces that the next step activates a group from another shard. */
  void expectArrival(MovedGroupCheckerState checkerState) {
    arriving = checkerState;
  }

  /** Called after expiries and before the request's own changes. */
  void resumeIfActivated(ApplyResult applied, ShardView view, List<String> faults) {
    long logMillis = view.logMillis();
    if (applied.outcome() instanceof GroupUnfrozen unfrozen) {
      if (movedGroups.contains(unfrozen.group())) {
        faults.add("I1: a stale copy of a group that has left was unfrozen: " + unfrozen);
      }
      FrozenGroup here = frozenGroups.remove(unfrozen.group());
      if (here != null) {
        resumeGroup(here, logMillis);
      }
    } else if (applied.outcome() instanceof GroupActivated && arriving != null) {
      resumeGroup(arriving.frozen, logMillis);
      for (Tombstone tombstone : arriving.tombstones) {
        deadlineInvariant.importTombstone(
            tombstone, view.token(tombstone.token()), logMillis, faults);
      }
      arriving = null;
    }
  }

  /** Called after the request's own changes. */
  void suspendIfFrozen(
      Request request, ApplyResult applied, Set<Integer> eventsOfGroup, long logMillis) {
    if (applied.outcome() instanceof GroupFrozen frozen
        && request.command() instanceof FreezeGroup
        && !frozenGroups.containsKey(frozen.group())
        && !movedGroups.contains(frozen.group())) {
      frozenGroups.put(frozen.group(), suspendGroup(frozen.group(), eventsOfGroup, logMillis));
    } else if (applied.outcome() instanceof GroupForgotten forgotten) {
      movedGroups.remove(forgotten.group());
    }
  }

  FrozenGroup extractGroup(String group) {
    FrozenGroup taken = frozenGroups.remove(group);
    if (taken == null) {
      throw new IllegalStateException("a group left that was not stopped: " + group);
    }
    movedGroups.add(group);
    return taken;
  }

  private FrozenGroup suspendGroup(String group, Set<Integer> events, long logMillis) {
    List<SuspendedToken> parked = new ArrayList<>();
    for (long token : List.copyOf(holdingsInvariant.tokens())) {
      Map<HeldObjectRef, Integer> taken = holdingsInvariant.extractHoldings(token, events);
      if (!taken.isEmpty()) {
        parked.add(
            new SuspendedToken(
                token,
                limitInvariant.buyerOf(token),
                deadlineInvariant.remainingMillis(token, logMillis),
                taken));
      }
    }
    return new FrozenGroup(
        logMillis,
        parked,
        deadlineInvariant.extractOrders(group, logMillis),
        deadlineInvariant.tombstones());
  }

  private void resumeGroup(FrozenGroup group, long logMillis) {
    for (SuspendedToken token : group.parked()) {
      token
          .holdings()
          .forEach((place, quantity) -> holdingsInvariant.add(token.token(), place, quantity));
      deadlineInvariant.resumeToken(token.token(), token.remaining(), logMillis);
      limitInvariant.registerToken(token.token(), token.buyer());
    }
    deadlineInvariant.resumeOrders(group.orders(), logMillis);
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
