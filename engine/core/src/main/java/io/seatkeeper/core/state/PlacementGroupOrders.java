package io.seatkeeper.core.state;

import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The orders of one placement group by reference. Their list is cached until one changes, because
 * the log stalls while the state is copied and most groups have sold nothing since the last copy.
 */
final class PlacementGroupOrders {
  private final TreeMap<String, OrderView> byReference = new TreeMap<>();
  private @Nullable List<OrderView> list;
  private long hash;

  /** The sum of the orders' terms in the state hash. */
  long hash() {
    return hash;
  }

  void addToHash(long term) {
    hash += term;
  }

  @Nullable OrderView find(String reference) {
    return byReference.get(reference);
  }

  /** Stores an order, and returns the one it replaces, or null. */
  @Nullable OrderView put(OrderView order) {
    list = null;
    return byReference.put(order.reference(), order);
  }

  void remove(OrderView order) {
    list = null;
    byReference.remove(order.reference());
  }

  boolean isEmpty() {
    return byReference.isEmpty();
  }

  /** An immutable copy. */
  List<OrderView> list() {
    if (list == null) {
      list = List.copyOf(byReference.values());
    }
    return list;
  }
}
