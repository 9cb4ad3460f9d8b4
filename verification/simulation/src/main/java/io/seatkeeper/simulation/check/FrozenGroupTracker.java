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
  void resumeIfActivated(ApplyResult result, ShardView view, List<String> faults) {
    long logMillis = view.logMillis();
    if (result.outcome() instanceof GroupUnfrozen unfrozen) {
      if (movedGroups.contains(unfrozen.group())) {
        faults.add("I1: a stale copy of a group that has left was unfrozen: " + unfrozen);
      }
      FrozenGroup frozenGroup = frozenGroups.remove(unfrozen.group());
      if (frozenGroup != null) {
        resumeGroup(frozenGroup, logMillis);
      }
    } else if (result.outcome() instanceof GroupActivated && arriving != null) {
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
      Request request, ApplyResult result, Set<Integer> eventsOfGroup, long logMillis) {
    if (result.outcome() instanceof GroupFrozen freeze
        && request.command() instanceof FreezeGroup
        && !frozenGroups.containsKey(freeze.group())
        && !movedGroups.contains(freeze.group())) {
      frozenGroups.put(freeze.group(), suspendGroup(freeze.group(), eventsOfGroup, logMillis));
    } else if (result.outcome() instanceof GroupForgotten erasure) {
      movedGroups.remove(erasure.group());
    }
  }

  FrozenGroup extractGroup(String group) {
    FrozenGroup frozenGroup = frozenGroups.remove(group);
    if (frozenGroup == null) {
      throw new IllegalStateException("a group left that was not stopped: " + group);
    }
    movedGroups.add(group);
    return frozenGroup;
  }

  private FrozenGroup suspendGroup(String group, Set<Integer> events, long logMillis) {
    List<SuspendedToken> parkedTokens = new ArrayList<>();
    for (long token : List.copyOf(holdingsInvariant.tokens())) {
      Map<HeldObjectRef, Integer> holdings = holdingsInvariant.extractHoldings(token, events);
      if (!holdings.isEmpty()) {
        parkedTokens.add(
            new SuspendedToken(
                token,
                limitInvariant.buyerOf(token),
                deadlineInvariant.remainingMillis(token, logMillis),
                holdings));
      }
    }
    return new FrozenGroup(
        logMillis,
        parkedTokens,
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
