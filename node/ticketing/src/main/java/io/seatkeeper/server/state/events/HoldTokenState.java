package io.seatkeeper.server.state.events;

import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.command.EventSettings;
import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.TokenLifecycle;
import io.seatkeeper.core.state.TokenView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.server.problem.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A copy of a hold token's state on one shard.
 *
 * @param isRetry whether the shard has a cached outcome for the current request
 * @param payByLogMillis the payment deadline of its open order; {@link Long#MAX_VALUE} for none
 */
public record HoldTokenState(
    Shard shard,
    long deadlineLogMillis,
    boolean ended,
    TokenLifecycle lifecycle,
    List<EventHold> held,
    boolean isRetry,
    long payByLogMillis) {

  /** The held objects of one event, with its venue and settings. */
  public record EventHold(String event, Venue venue, EventSettings rules, Selection selection) {}

  /** Returns the token's state on each shard that knows it. */
  public static List<HoldTokenState> readAll(
      ShardRouter shards, long token, @Nullable RequestKey key) {
    List<HoldTokenState> states = new ArrayList<>();
    for (Shard shard : shards.eventShards()) {
      HoldTokenState holdTokenState = shard.read(view -> read(shard, view, token, key));
      if (holdTokenState != null) {
        states.add(holdTokenState);
      }
    }
    return states;
  }

  private static @Nullable HoldTokenState read(
      Shard shard, ShardView view, long number, @Nullable RequestKey key) {
    TokenView token = view.token(number);
    if (token == null) {
      return null;
    }
    List<EventHold> holds = new ArrayList<>();
    for (Selection selection : token.selections()) {
      EventView event = view.event(selection.event());
      if (event != null) {
        holds.add(new EventHold(event.key(), event.venue(), event.settings(), selection));
      }
    }
    boolean hasOutcome = key != null && view.outcomeOf(key) != null;
    long payBy =
        view.openOrders(number).stream()
            .mapToLong(OrderView::payByLogMillis)
            .min()
            .orElse(Long.MAX_VALUE);
    return new HoldTokenState(
        shard,
        token.deadlineLogMillis(),
        token.ended(),
        token.lifecycle(),
        holds,
        hasOutcome,
        payBy);
  }

  /** Returns the states that determine the token's limits: those with holds, or else all. */
  public static List<HoldTokenState> governingStates(List<HoldTokenState> states) {
    return governing(states, state -> !state.held.isEmpty());
  }

  /** The same, for states that other cells have reported. */
  public static <T> List<T> governing(List<T> states, Predicate<T> holds) {
    List<T> holding = states.stream().filter(holds).toList();
    return holding.isEmpty() ? states : holding;
  }

  /** Returns 0 or less if the token has ended on this shard. */
  public long remainingMillis() {
    return ended ? 0 : deadlineLogMillis - shard.logMillis();
  }

  /** Returns the time left to pay the open order; {@link Long#MAX_VALUE} for none. */
  public long payWithinMillis() {
    return payByLogMillis == Long.MAX_VALUE
        ? Long.MAX_VALUE
        : Math.max(0, payByLogMillis - shard.logMillis());
  }

  public int extensionsLeft() {
    int left = Integer.MAX_VALUE;
    for (EventSettings rules : eventSettings()) {
      boolean lives = lifecycle.extendedMillis() < rules.maxExtendedMillis();
      left =
          Math.min(left, lives ? Math.max(0, rules.maxExtensions() - lifecycle.extensions()) : 0);
    }
    return left;
  }

  /** Returns the longest single extension on this shard; 0 or less if none is possible. */
  public long maxExtensionMillis() {
    long maxMillis = Long.MAX_VALUE;
    for (EventSettings rules : eventSettings()) {
      long room = lifecycle.extensions() < rules.maxExtensions() ? leaseHeadroomMillis(rules) : 0;
      maxMillis =
          Math.min(
              maxMillis, Math.min(room, rules.maxExtendedMillis() - lifecycle.extendedMillis()));
    }
    return maxMillis;
  }

  public void checkExtensible() {
    for (EventSettings rules : eventSettings()) {
      if (lifecycle.extensions() >= rules.maxExtensions()) {
        throw rejectionError(
            Rejection.TOKEN_EXTENSIONS_USED_UP, Integer.toString(rules.maxExtensions()));
      }
      if (lifecycle.extendedMillis() >= rules.maxExtendedMillis()) {
        throw rejectionError(
            Rejection.TOKEN_LIFE_USED_UP, Long.toString(rules.maxExtendedMillis()));
      }
      if (leaseHeadroomMillis(rules) <= 0) {
        throw rejectionError(
            Rejection.TOKEN_LEASE_TOO_LONG, held.isEmpty() ? "" : held.getFirst().event());
      }
    }
  }

  private static RuntimeException rejectionError(Rejection rejection, String subject) {
    return Problem.of(rejection, subject).toException();
  }

  /** Underestimates on a follower. */
  private long leaseHeadroomMillis(EventSettings rules) {
    return rules.maxHoldMillis() - (deadlineLogMillis - shard.minLogMillis());
  }

  private List<EventSettings> eventSettings() {
    return held.isEmpty()
        ? List.of(EventSettings.DEFAULT)
        : held.stream().map(EventHold::rules).toList();
  }
}
