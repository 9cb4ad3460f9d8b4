package io.seatkeeper.server.api.money;

import io.seatkeeper.server.payment.HousePayment.Way;
import org.jspecify.annotations.Nullable;

/** At which till money came or went, and how. */
public record AtTill(Way way, String till) {
  /** What the reference of a payment or refund says; null when it names no till. */
  public static @Nullable AtTill of(String reference) {
    String[] parts = reference.split("/", 3);
    Way way = parts.length == 3 ? Way.named(parts[0]) : null;
    return way == null || way.isLater() ? null : new AtTill(way, parts[1]);
  }
}
