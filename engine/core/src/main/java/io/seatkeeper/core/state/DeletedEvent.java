package io.seatkeeper.core.state;

import io.seatkeeper.core.outcome.OrderState;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The final state of a deleted event and its orders. The engine drops them; the code that applies
 * the log stores them elsewhere.
 *
 * <p>It is split into parts, each a shard with only the event and some of its orders, so that one
 * order can be found without reading a million.
 *
 * @param orders by reference
 * @param index the log's, with its times, before the deletion
 */
public record DeletedEvent(
    EventStateSnapshot event,
    ChartVersion chart,
    List<OrderView> orders,
    int featureVersion,
    long index,
    long logMillis,
    long wallMillis) {
  private static final int PART_ORDERS = 10_000;

  public DeletedEvent {
    orders = List.copyOf(orders);
  }

  /** Copies an event and its orders; null if it does not exist or has no orders. */
  public static @Nullable DeletedEvent of(ShardState state, int number) {
    EventState event = state.event(number);
    List<OrderView> orders =
        event == null ? List.of() : state.orders().ofEvent(number, event.group());
    return event == null || orders.isEmpty()
        ? null
        : new DeletedEvent(
            EventStateSnapshot.of(event),
            event.chart(),
            orders,
            state.featureVersion(),
            state.index(),
            state.logMillis(),
            state.wallMillis());
  }

  public String workspace() {
    return event.origin().workspace();
  }

  public String key() {
    return event.origin().key();
  }

  public int number() {
    return event.number();
  }

  public int partCount() {
    return (orders.size() + PART_ORDERS - 1) / PART_ORDERS;
  }

  /** A part, with the orders that follow those of the part before it. */
  public ShardStateSnapshot partSnapshot(int part) {
    ShardState scratchState = new ShardState();
    scratchState.switchFeatureVersion(featureVersion);
    scratchState.advance(index, logMillis, wallMillis);
    scratchState.catalogue().addChart(chart.stored());
    scratchState.events().restore(event);
    int from = part * PART_ORDERS;
    for (OrderView order : orders.subList(from, Math.min(from + PART_ORDERS, orders.size()))) {
      // An event with an open order is not deleted: its time was over by then.
      boolean open = order.state() == OrderState.OPEN;
      scratchState.orders().put(open ? order.withState(OrderState.EXPIRED, wallMillis) : order);
    }
    return ShardStateSnapshot.of(scratchState);
  }
}
