package io.seatkeeper.simulation.money;

import io.seatkeeper.core.command.OrderCommand;
import io.seatkeeper.core.order.Stamp;
import io.seatkeeper.core.state.OrderView;
import org.jspecify.annotations.Nullable;

/** What the rules for money need of the reference model's shard. */
public interface ModelOrders {
  int featureVersion();

  long wallMillis();

  /** Null before feature version 34. */
  @Nullable Stamp stamp();

  OrderView requireOrder(OrderCommand command);

  OrderView withReceiptNumber(OrderView order);

  /** Replaces an order. If that ends it, its places are freed, and their lines counted. */
  int store(OrderView order, OrderView next);
}
