package io.seatkeeper.core.state;

import io.seatkeeper.core.order.PromoCodeUsage;
import java.util.List;
import java.util.TreeMap;
import org.agrona.collections.Int2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/** Promo code usage by event and code, updated whenever an order is added or removed. */
final class PromoCodeUsageTable {
  private final Int2ObjectHashMap<TreeMap<String, PromoCodeUsage>> events =
      new Int2ObjectHashMap<>();

  int usesOf(int event, String code) {
    TreeMap<String, PromoCodeUsage> codes = events.get(event);
    PromoCodeUsage use = codes == null ? null : codes.get(code);
    return use == null ? 0 : use.orders();
  }

  /** The codes of an event that orders use, by name. */
  List<PromoCodeUsage> usageIn(int event) {
    TreeMap<String, PromoCodeUsage> codes = events.get(event);
    return codes == null ? List.of() : List.copyOf(codes.values());
  }

  void addOrder(OrderView order) {
    if (order.usesCode()) {
      events
          .computeIfAbsent(order.annotations().codeEvent(), _ -> new TreeMap<>())
          .merge(
              order.code(),
              new PromoCodeUsage(order.code(), 1, order.discount()),
              (total, use) -> adjustUsage(total, 1, use.saved()));
    }
  }

  void removeOrder(OrderView order) {
    TreeMap<String, PromoCodeUsage> codes = events.get(order.annotations().codeEvent());
    if (order.usesCode() && codes != null) {
      codes.computeIfPresent(order.code(), (_, total) -> adjustUsage(total, -1, -order.discount()));
      if (codes.isEmpty()) {
        events.remove(order.annotations().codeEvent());
      }
    }
  }

  /** Removes the codes of a purged event; orders of other events may still name them. */
  void purgeEvent(int event) {
    events.remove(event);
  }

  private static @Nullable PromoCodeUsage adjustUsage(
      PromoCodeUsage use, int orders, long discount) {
    int left = use.orders() + orders;
    return left == 0 ? null : new PromoCodeUsage(use.code(), left, use.saved() + discount);
  }
}
