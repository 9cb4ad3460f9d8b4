package io.seatkeeper.core.engine;

import io.seatkeeper.core.outcome.Change.Reason;
import io.seatkeeper.core.state.OrderTable;
import io.seatkeeper.core.state.ShardState;
import io.seatkeeper.core.state.TokenTable;

/**
 * Expires everything that is due by log time, before anything else is applied. First come tokens
 * and open orders by deadline (ties: orders by group and reference, then tokens by unsigned
 * number), each with its objects in the order they were held or ordered; then idempotency cache
 * entries that left the window.
 */
final class DeadlineExpiry {
  private final ShardState state;
  private final OwnershipChanges transfers;
  private final OrderTransitions orderTransfers;

  DeadlineExpiry(ShardState state, OwnershipChanges transfers, OrderTransitions orderTransfers) {
    this.state = state;
    this.transfers = transfers;
    this.orderTransfers = orderTransfers;
  }

  void run() {
    TokenTable tokens = state.tokens();
    OrderTable orders = state.orders();
    long now = state.logMillis();
    while (tokens.firstDeadline() <= now || orders.firstDeadline() <= now) {
      if (orders.firstDeadline() <= tokens.firstDeadline()) {
        orderTransfers.expireFirst();
      } else {
        transfers.releaseAll(tokens.nextToExpire(), Reason.EXPIRED);
        tokens.removeNextToExpire();
      }
    }
    state.outcomeCache().evictUntil(state.logMillis() - state.requestWindowMillis());
  }
}
