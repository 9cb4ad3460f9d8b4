package io.seatkeeper.server.api.inventory.context;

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
import org.jspecify.annotations.Nullable;

/**
 * A copy of a hold token's state on one shard.
 *
 * @param asked whether the shard has a cached outcome for the current request
 * @param payByLogMillis the payment deadline of its open order; {@link Long#MAX_VALUE} for none
 */
public record HoldTokenState(
    Shard shard,
    long deadlineLogMillis,
    boolean ended,
    TokenLifecycle use,
    List<HeldIn> held,
    boolean asked,
    long payByLogMillis) {

  /** The held objects of one event, with its venue and settings. */
  public record HeldIn(String event, Venue venue, EventSettings rules, Selection selection) {}

  /** Returns the token's state on each shard that knows it. */
  public static List<HoldTokenState> of(ShardRouter shards, long token, @Nullable RequestKey key) {
    List<HoldTokenState> lives = new ArrayList<>();
    for (Shard shard : shards.ofEvents()) {
      HoldTokenState holdTokenState = shard.read(view -> read(shard, view, token, key));
      if (holdTokenState != null) {
        lives.add(holdTokenState);
      }
    }
    return lives;
  }

  private static @Nullable HoldTokenState read(
      Shard shard, ShardView view, long number, @Nullable RequestKey key) {
    TokenView token = view.token(number);
    if (token == null) {
      return null;
    }
    List<HeldIn> held = new ArrayList<>();
    for (Selection selection : token.selections()) {
      EventView event = view.event(selection.event());
      if (event != null) {
        held.add(new HeldIn(event.key(), event.venue(), event.settings(), selection));
      }
    }
    boolean asked = key != null && view.outcomeOf(key) != null;
    long payBy =
        view.openOrders(number).stream()
            .mapToLong(OrderView::payByLogMillis)
            .min()
            .orElse(Long.MAX_VALUE);
    return new HoldTokenState(
        shard, token.deadlineLogMillis(), token.ended(), token.use(), held, asked, payBy);
  }

  /** Returns the states that determine the token's limits: those with holds, or else all. */
  public static List<HoldTokenState> deciding(List<HoldTokenState> lives) {
    List<HoldTokenState> holding =
        lives.stream().filter(holdTokenState -> !holdTokenState.held.isEmpty()).toList();
    return holding.isEmpty() ? lives : holding;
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
    for (EventSettings rules : rules()) {
      boolean lives = use.extendedMillis() < rules.maxExtendedMillis();
      left = Math.min(left, lives ? Math.max(0, rules.maxExtensions() - use.extensions()) : 0);
    }
    return left;
  }

  /** Returns the longest single extension on this shard; 0 or less if none is possible. */
  public long longestMillis() {
    long longest = Long.MAX_VALUE;
    for (EventSettings rules : rules()) {
      long more = use.extensions() < rules.maxExtensions() ? leaseLeft(rules) : 0;
      longest = Math.min(longest, Math.min(more, rules.maxExtendedMillis() - use.extendedMillis()));
    }
    return longest;
  }

  public void checkExtensible() {
    for (EventSettings rules : rules()) {
      if (use.extensions() >= rules.maxExtensions()) {
        throw refused(Rejection.TOKEN_EXTENSIONS_USED_UP, Integer.toString(rules.maxExtensions()));
      }
      if (use.extendedMillis() >= rules.maxExtendedMillis()) {
        throw refused(Rejection.TOKEN_LIFE_USED_UP, Long.toString(rules.maxExtendedMillis()));
      }
      if (leaseLeft(rules) <= 0) {
        throw refused(
            Rejection.TOKEN_LEASE_TOO_LONG, held.isEmpty() ? "" : held.getFirst().event());
      }
    }
  }

  private static RuntimeException refused(Rejection rejection, String subject) {
    return Problem.of(rejection, subject).thrown();
  }

  /** Underestimates on a follower. */
  private long leaseLeft(EventSettings rules) {
    return rules.maxHoldMillis() - (deadlineLogMillis - shard.leastLogMillis());
  }

  private List<EventSettings> rules() {
    return held.isEmpty()
        ? List.of(EventSettings.DEFAULT)
        : held.stream().map(HeldIn::rules).toList();
  }
}
