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
  List<PromoCodeUsage> of(int event) {
    TreeMap<String, PromoCodeUsage> codes = events.get(event);
    return codes == null ? List.of() : List.copyOf(codes.values());
  }

  void enter(OrderView order) {
    if (order.usesCode()) {
      events
          .computeIfAbsent(order.marks().codeEvent(), _ -> new TreeMap<>())
          .merge(
              order.code(),
              new PromoCodeUsage(order.code(), 1, order.saved()),
              (all, one) -> changed(all, 1, one.saved()));
    }
  }

  void leave(OrderView order) {
    TreeMap<String, PromoCodeUsage> codes = events.get(order.marks().codeEvent());
    if (order.usesCode() && codes != null) {
      codes.computeIfPresent(order.code(), (_, all) -> changed(all, -1, -order.saved()));
      if (codes.isEmpty()) {
        events.remove(order.marks().codeEvent());
      }
    }
  }

  /** Removes the codes of a purged event; orders of other events may still name them. */
  void forgetEvent(int event) {
    events.remove(event);
  }

  private static @Nullable PromoCodeUsage changed(PromoCodeUsage use, int orders, long saved) {
    int left = use.orders() + orders;
    return left == 0 ? null : new PromoCodeUsage(use.code(), left, use.saved() + saved);
  }
}
