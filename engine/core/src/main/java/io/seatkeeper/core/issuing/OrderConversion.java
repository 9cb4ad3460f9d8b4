package io.seatkeeper.core.issuing;

import io.seatkeeper.core.codec.OrderCodec;
import io.seatkeeper.core.codec.format.UnreadableException;
import io.seatkeeper.core.command.OrderCommand.ConvertOrder;
import io.seatkeeper.core.order.IssuedFacts;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.InvariantBrokenException;
import io.seatkeeper.core.state.OrderInvariants;
import io.seatkeeper.core.state.OrderView;
import org.jspecify.annotations.Nullable;

/** Gives an order that changed before feature version 33 its issued facts, once. */
public final class OrderConversion {
  private OrderConversion() {}

  /** The command that stores the facts in the order as it was read. */
  public static ConvertOrder command(int event, OrderView order, IssuedFacts facts) {
    return new ConvertOrder(
        event,
        order.reference(),
        order.changedWallMillis(),
        order.corrections().count(),
        order.annotations().tickets().transfers().size(),
        OrderCodec.encodeFacts(facts));
  }

  /** Null if the command is to be applied. */
  public static @Nullable Outcome check(ConvertOrder command, OrderView order) {
    if (!order.awaitsConversion()) {
      return new Outcome.OrderConfirmed(order.reference(), 0);
    }
    if (command.changedWallMillis() != order.changedWallMillis()
        || command.corrections() != order.corrections().count()
        || command.transfers() != order.annotations().tickets().transfers().size()) {
      return new Rejected(Rejection.ORDER_CORRECTED, order.reference());
    }
    try {
      OrderInvariants.checkAmounts(convert(command, order));
      return null;
    } catch (UnreadableException | InvariantBrokenException _) {
      return new Rejected(Rejection.MALFORMED_COMMAND, "facts");
    }
  }

  public static OrderView convert(ConvertOrder command, OrderView order) {
    return order.withIssued(OrderCodec.decodeFacts(command.facts()));
  }
}
