package io.seatkeeper.core.engine;

import io.seatkeeper.core.command.TokenLease;
import io.seatkeeper.core.order.TicketChange;
import io.seatkeeper.core.outcome.Outcome.Refused;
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

  static @Nullable Refused shape(TokenLease lease) {
    return lease.token() == 0 ? new Refused(Rejection.MALFORMED_COMMAND, "token") : null;
  }

  String workspace(TokenLease lease) {
    int slot = tokens.slotOf(lease.token());
    return slot == TokenTable.UNKNOWN ? lease.workspace() : tokens.workspace(slot);
  }

  /** The token's deadline, in log time. */
  long deadline(TokenLease lease) {
    int slot = tokens.slotOf(lease.token());
    return slot == TokenTable.UNKNOWN ? lease.deadlineLogMillis() : tokens.deadline(slot);
  }

  @Nullable Refused alive(TokenLease lease) {
    int slot = tokens.slotOf(lease.token());
    boolean ended = slot != TokenTable.UNKNOWN && tokens.isEnded(slot);
    return ended || deadline(lease) <= state.logMillis()
        ? new Refused(Rejection.TOKEN_EXPIRED, "")
        : null;
  }

  @Nullable Refused acceptedBy(EventState event, TokenLease lease) {
    return deadline(lease) - state.logMillis() > event.settings().maxHoldMillis()
        ? new Refused(Rejection.TOKEN_LEASE_TOO_LONG, event.key())
        : null;
  }

  /** A frozen group of which the token holds something; null when there is none. */
  @Nullable String parkedIn(TokenLease lease) {
    return state.groups().parkedIn(lease.token());
  }

  @Nullable Refused noOpenOrder(TokenLease lease) {
    List<OrderView> open = state.orders().openOf(lease.token());
    return open.isEmpty()
        ? null
        : new Refused(Rejection.ORDER_STILL_OPEN, open.getFirst().reference());
  }

  /** Checks that the token is registered, or that the token table has capacity. */
  @Nullable Refused room(TokenLease lease) {
    return tokens.slotOf(lease.token()) == TokenTable.UNKNOWN
            && tokens.size() + state.groups().parkedTokens() >= TokenTable.CAPACITY
        ? new Refused(Rejection.TOO_MUCH_STATE, "hold tokens")
        : null;
  }

  @Nullable Refused withinToken(EventState event, TokenLease lease, long people) {
    int slot = tokens.slotOf(lease.token());
    long held = slot == TokenTable.UNKNOWN ? 0 : tokens.peopleIn(slot, event.number());
    int most = event.settings().objectsPerToken();
    return held + people > most
        ? new Refused(Rejection.TOKEN_HOLDS_TOO_MUCH, Integer.toString(most))
        : null;
  }

  @Nullable Refused withinLimit(EventState event, TokenLease lease, long people) {
    int slot = tokens.slotOf(lease.token());
    return withinLimit(
        event, slot == TokenTable.UNKNOWN ? lease.buyer() : tokens.buyer(slot), people);
  }

  @Nullable Refused withinLimit(EventState event, String buyer, long people) {
    int most = event.settings().purchaseLimit();
    return most > 0
            && !buyer.isEmpty()
            && event.peopleOf(buyer) + offeredBy(event, buyer) + people > most
        ? new Refused(Rejection.PURCHASE_LIMIT_EXCEEDED, Integer.toString(most))
        : null;
  }

  private int offeredBy(EventState event, String buyer) {
    int people = 0;
    for (TicketChange ticket : state.orders().returns().ofSeller(buyer)) {
      if (ticket.event() == event.number()) {
        people += event.objects().isArea(ticket.object()) ? 1 : event.people(ticket.object());
      }
    }
    return VersionedFeature.RETURN_CLAIMS.isIn(state.behaviourVersion()) ? people : 0;
  }

  /** Returns the token's slot, registering the token if it is unknown. */
  int learn(TokenLease lease) {
    int slot = tokens.slotOf(lease.token());
    return slot == TokenTable.UNKNOWN
        ? tokens.learn(lease.token(), lease.workspace(), lease.buyer(), lease.deadlineLogMillis())
        : slot;
  }
}
