package io.seatkeeper.core.engine;

import io.seatkeeper.core.command.TokenLease;
import io.seatkeeper.core.order.TicketChange;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.EventState;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardState;
import io.seatkeeper.core.state.TokenTable;
import io.seatkeeper.core.version.VersionedFeature;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Validates a token and what it may take. For a token that the shard knows, the shard's own record
 * takes precedence over the lease.
 */
final class LeaseCheck {
  private final ShardState state;
  private final TokenTable tokens;

  LeaseCheck(ShardState state) {
    this.state = state;
    this.tokens = state.tokens();
  }

  static @Nullable Rejected checkShape(TokenLease lease) {
    return lease.token() == 0 ? new Rejected(Rejection.MALFORMED_COMMAND, "token") : null;
  }

  String workspaceOf(TokenLease lease) {
    int slot = tokens.slotOf(lease.token());
    return slot == TokenTable.UNKNOWN ? lease.workspace() : tokens.workspace(slot);
  }

  /** The token's deadline, in log time. */
  long deadlineOf(TokenLease lease) {
    int slot = tokens.slotOf(lease.token());
    return slot == TokenTable.UNKNOWN ? lease.deadlineLogMillis() : tokens.deadline(slot);
  }

  @Nullable Rejected checkAlive(TokenLease lease) {
    int slot = tokens.slotOf(lease.token());
    boolean ended = slot != TokenTable.UNKNOWN && tokens.isEnded(slot);
    return ended || deadlineOf(lease) <= state.logMillis()
        ? new Rejected(Rejection.TOKEN_EXPIRED, "")
        : null;
  }

  @Nullable Rejected checkLeaseLength(EventState event, TokenLease lease) {
    return deadlineOf(lease) - state.logMillis() > event.settings().maxHoldMillis()
        ? new Rejected(Rejection.TOKEN_LEASE_TOO_LONG, event.key())
        : null;
  }

  /** A frozen group of which the token holds something; null when there is none. */
  @Nullable String frozenGroupOf(TokenLease lease) {
    return state.groups().frozenGroupOf(lease.token());
  }

  @Nullable Rejected checkNoOpenOrder(TokenLease lease) {
    List<OrderView> openOrders = state.orders().openOrdersOf(lease.token());
    return openOrders.isEmpty()
        ? null
        : new Rejected(Rejection.ORDER_STILL_OPEN, openOrders.getFirst().reference());
  }

  /** Checks that the token is registered, or that the token table has capacity. */
  @Nullable Rejected checkTokenCapacity(TokenLease lease) {
    return tokens.slotOf(lease.token()) == TokenTable.UNKNOWN
            && tokens.size() + state.groups().parkedTokens() >= TokenTable.CAPACITY
        ? new Rejected(Rejection.TOO_MUCH_STATE, "hold tokens")
        : null;
  }

  @Nullable Rejected checkTokenLimit(EventState event, TokenLease lease, long quantity) {
    int slot = tokens.slotOf(lease.token());
    long heldCount = slot == TokenTable.UNKNOWN ? 0 : tokens.quantityIn(slot, event.number());
    int max = event.settings().objectsPerToken();
    return heldCount + quantity > max
        ? new Rejected(Rejection.TOKEN_HOLDS_TOO_MUCH, Integer.toString(max))
        : null;
  }

  @Nullable Rejected checkPurchaseLimit(EventState event, TokenLease lease, long quantity) {
    int slot = tokens.slotOf(lease.token());
    return checkPurchaseLimit(
        event, slot == TokenTable.UNKNOWN ? lease.buyer() : tokens.buyer(slot), quantity);
  }

  @Nullable Rejected checkPurchaseLimit(EventState event, String buyer, long quantity) {
    int max = event.settings().purchaseLimit();
    return max > 0
            && !buyer.isEmpty()
            && event.quantityOf(buyer) + quantityOfferedBy(event, buyer) + quantity > max
        ? new Rejected(Rejection.PURCHASE_LIMIT_EXCEEDED, Integer.toString(max))
        : null;
  }

  private int quantityOfferedBy(EventState event, String buyer) {
    int quantity = 0;
    for (TicketChange ticket : state.orders().returns().offeredBy(buyer)) {
      if (ticket.event() == event.number()) {
        quantity +=
            event.objects().isArea(ticket.object()) ? 1 : event.quantityFor(ticket.object());
      }
    }
    return VersionedFeature.RETURN_CLAIMS.isEnabledAt(state.featureVersion()) ? quantity : 0;
  }

  /** Returns the token's slot, registering the token if it is unknown. */
  int register(TokenLease lease) {
    int slot = tokens.slotOf(lease.token());
    return slot == TokenTable.UNKNOWN
        ? tokens.register(
            lease.token(), lease.workspace(), lease.buyer(), lease.deadlineLogMillis())
        : slot;
  }
}
