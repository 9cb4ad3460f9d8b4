package io.seatkeeper.simulation.model;

import io.seatkeeper.core.command.Command.ExtendToken;
import io.seatkeeper.core.command.EventSettings;
import io.seatkeeper.core.command.TokenLease;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.TokenLifecycle;
import io.seatkeeper.simulation.rule.ModelRejection;
import java.time.Duration;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/**
 * Model rules for operations on tokens and their holds while a token is unexpired or has an order.
 */
final class TokenRules {
  private static final Comparator<NaiveToken> BY_DEADLINE =
      Comparator.<NaiveToken>comparingLong(token -> token.deadlineLogMillis)
          .thenComparing(token -> token.token, Long::compareUnsigned);

  private final NaiveShard shard;

  TokenRules(NaiveShard shard) {
    this.shard = shard;
  }

  Outcome extend(ExtendToken command) {
    shard.checkFeatureVersion(3);
    ModelRejection.throwIf(command.token() == 0, Rejection.MALFORMED_COMMAND, "token");
    NaiveToken token = shard.knownToken(command.token());
    if (token == null || token.ended) {
      throw ModelRejection.of(Rejection.TOKEN_EXPIRED, "");
    }
    long millis = command.deadlineLogMillis() - token.deadlineLogMillis;
    if (command.deadlineLogMillis() > token.deadlineLogMillis) {
      for (NaiveObject object : token.held) {
        checkExtension(token, command, millis, object.event.settings, object.event.key);
      }
      if (token.held.isEmpty()) {
        checkExtension(token, command, millis, EventSettings.DEFAULT, "");
      }

      shard.beginChange();
      token.deadlineLogMillis = command.deadlineLogMillis();
      TokenLifecycle use = token.lifecycle;
      token.lifecycle =
          new TokenLifecycle(use.extensions() + 1, use.extendedMillis() + millis, use.orders());
    }
    return new Outcome.TokenExtended(token.token, token.deadlineLogMillis);
  }

  Outcome setDeadline(TokenLease lease) {
    shard.checkFeatureVersion(21);
    ModelRejection.throwIf(lease.token() == 0, Rejection.MALFORMED_COMMAND, "token");
    NaiveToken token = shard.knownToken(lease.token());
    long deadline = lease.deadlineLogMillis();
    ModelRejection.throwIf(
        token != null && !token.workspace.equals(lease.workspace()),
        Rejection.TOKEN_OF_ANOTHER_WORKSPACE,
        lease.workspace());
    ModelRejection.throwIf(deadline <= shard.now, Rejection.TOKEN_EXPIRED, "");
    ModelRejection.throwIf(
        deadline - shard.now > Duration.ofDays(30).toMillis(), Rejection.TOKEN_LEASE_TOO_LONG, "");
    ModelRejection.throwIf(token != null && token.ended, Rejection.TOKEN_EXPIRED, "");
    if (token == null) {
      shard.beginChange();
      shard.tokens.add(new NaiveToken(lease.token(), lease.workspace(), lease.buyer(), deadline));
    } else if (!token.held.isEmpty() && deadline > token.deadlineLogMillis) {
      return extend(new ExtendToken(lease.token(), deadline));
    } else if (deadline != token.deadlineLogMillis) {
      for (OrderView openOrder : shard.openOrders(lease.token())) {
        throw ModelRejection.of(Rejection.ORDER_STILL_OPEN, openOrder.reference());
      }
      shard.beginChange();
      token.deadlineLogMillis = deadline;
    }
    return new Outcome.TokenExtended(lease.token(), deadline);
  }

  private void checkExtension(
      NaiveToken token, ExtendToken command, long millis, EventSettings settings, String event) {
    ModelRejection.throwIf(
        command.deadlineLogMillis() - shard.now > settings.maxHoldMillis(),
        Rejection.TOKEN_LEASE_TOO_LONG,
        event);
    ModelRejection.throwIf(
        token.lifecycle.extensions() + 1 > settings.maxExtensions(),
        Rejection.TOKEN_EXTENSIONS_USED_UP,
        settings.maxExtensions());
    ModelRejection.throwIf(
        token.lifecycle.extendedMillis() + millis > settings.maxExtendedMillis(),
        Rejection.TOKEN_LIFE_USED_UP,
        settings.maxExtendedMillis());
  }

  /** Rejects taking held places that the token's open orders need. */
  void checkNotInOpenOrders(NaiveObject object, int quantity, long token) {
    int orderedCount = 0;
    for (OrderView order : shard.openOrders(token)) {
      orderedCount += quantityOrdered(order, object);
    }
    ModelRejection.throwIf(
        orderedCount > 0 && object.heldBy(token) < orderedCount + quantity,
        Rejection.OBJECT_IN_ORDER,
        object.definition.label());
  }

  /** No order has the seat, table or booth. */
  void checkInNoOrder(NaiveObject object) {
    boolean ordered =
        shard.openOrders(object.token).stream()
                .anyMatch(order -> quantityOrdered(order, object) > 0)
            || shard.hasOrder(object.event, object.order);
    ModelRejection.throwIf(ordered, Rejection.OBJECT_IN_ORDER, object.definition.label());
  }

  private static int quantityOrdered(OrderView order, NaiveObject object) {
    int total = 0;
    for (OrderLine line : order.lines()) {
      boolean same = line.event() == object.event.number && line.object() == object.index;
      total += same ? line.quantity() : 0;
    }
    return total;
  }

  /** The token that ends first, at this time or before; null when there is none. */
  @Nullable NaiveToken nextToExpire() {
    NaiveToken first = null;
    for (NaiveToken naiveToken : shard.tokens) {
      boolean ends = naiveToken.deadlineLogMillis <= shard.now;
      if (ends && (first == null || BY_DEADLINE.compare(naiveToken, first) < 0)) {
        first = naiveToken;
      }
    }
    return first;
  }
}
