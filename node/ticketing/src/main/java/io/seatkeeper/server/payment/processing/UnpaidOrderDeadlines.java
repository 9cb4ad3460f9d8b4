package io.seatkeeper.server.payment.processing;

import io.seatkeeper.core.outcome.Change.OrderChanged;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.server.payment.OrderName;
import io.seatkeeper.server.payment.method.OfflinePayment;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/**
 * The booked orders of one shard that await payment by a deadline; empty while another node leads
 * the shard. Apart from change notifications, confined to one thread.
 */
final class UnpaidOrderDeadlines extends LeaderOrderTracker {
  private final Queue<Ref> changed = new ConcurrentLinkedQueue<>();
  private final TreeSet<UnpaidOrder> waiting =
      new TreeSet<>(
          Comparator.comparingLong(UnpaidOrder::untilMillis)
              .thenComparing(order -> order.name().toString()));

  UnpaidOrderDeadlines(Shard shard) {
    super(shard);
  }

  private record Ref(int event, String order) {}

  /** An order that ends at a time unless it is paid before. */
  record UnpaidOrder(OrderName name, long untilMillis) {}

  @Override
  void onOrderChanged(OrderChanged order) {
    if (order.state() == OrderState.CONFIRMED) {
      changed.add(new Ref(order.event(), order.order()));
    }
  }

  @Override
  void loadOrders() {
    waiting.clear();
    waiting.addAll(shard.read(UnpaidOrderDeadlines::findAllUnpaid));
  }

  @Override
  void clear() {
    changed.clear();
    waiting.clear();
  }

  @Override
  void refresh() {
    super.refresh();
    List<Ref> news = new ArrayList<>();
    for (Ref ref = changed.poll(); ref != null; ref = changed.poll()) {
      news.add(ref);
    }
    if (!news.isEmpty()) {
      waiting.addAll(shard.read(view -> findUnpaidAmong(view, news)));
    }
  }

  private static List<UnpaidOrder> findAllUnpaid(ShardView view) {
    List<UnpaidOrder> unpaidOrders = new ArrayList<>();
    for (EventView event : view.residentEvents()) {
      for (OrderView order : view.orders(event.event())) {
        addIfUnpaid(unpaidOrders, event, order);
      }
    }
    return unpaidOrders;
  }

  private static List<UnpaidOrder> findUnpaidAmong(ShardView view, List<Ref> refs) {
    List<UnpaidOrder> unpaidOrders = new ArrayList<>();
    for (Ref ref : refs) {
      EventView event = view.event(ref.event);
      OrderView order = view.order(ref.event, ref.order);
      if (event != null && order != null) {
        addIfUnpaid(unpaidOrders, event, order);
      }
    }
    return unpaidOrders;
  }

  private static void addIfUnpaid(List<UnpaidOrder> orders, EventView event, OrderView order) {
    OfflinePayment payment =
        order.state() == OrderState.CONFIRMED ? OfflinePayment.of(order) : null;
    if (payment != null && payment.method().isDeferred()) {
      orders.add(
          new UnpaidOrder(
              new OrderName(event.key(), order.reference()), payment.deadlineMillis(order)));
    }
  }

  /** The order with the earliest deadline; null for none. */
  @Nullable UnpaidOrder earliest() {
    return waiting.isEmpty() ? null : waiting.first();
  }

  void remove(UnpaidOrder order) {
    waiting.remove(order);
  }
}
