package io.seatkeeper.core.issuing;

import io.seatkeeper.core.codec.OrderCodec;
import io.seatkeeper.core.command.OrderCommand.ConvertOrder;
import io.seatkeeper.core.order.IssuedFacts;
import io.seatkeeper.core.state.OrderView;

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

  /** Whether the order is still as it was when the command's facts were worked out. */
  public static boolean isCurrent(ConvertOrder command, OrderView order) {
    return command.changedWallMillis() == order.changedWallMillis()
        && command.corrections() == order.corrections().count()
        && command.transfers() == order.annotations().tickets().transfers().size();
  }

  public static OrderView convert(ConvertOrder command, OrderView order) {
    return order.withIssued(OrderCodec.decodeFacts(command.facts()));
  }
}
