package io.seatkeeper.server.payment.tills;

import io.seatkeeper.server.payment.method.OfflinePayment.Way;
import org.jspecify.annotations.Nullable;

/** The till and the payment method of a payment or refund. */
public record TillTransaction(Way way, String till) {
  /** Parses the reference of a payment or refund; null if it names no till. */
  public static @Nullable TillTransaction parse(String reference) {
    String[] parts = reference.split("/", 3);
    Way way = parts.length == 3 ? Way.fromApiName(parts[0]) : null;
    return way == null || way.isDeferred() ? null : new TillTransaction(way, parts[1]);
  }
}
