package io.seatkeeper.server.ticketing.receipt;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.ticketing.receipt.TaxRequests.Taxes;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * All tax settings that an event has ever had, oldest first.
 *
 * @param untaxedUntilWallMillis receipts up to this time were issued before it had any, and stay
 *     without; 0 for none
 */
@Json
public record TaxHistory(List<TaxVersion> versions, long untaxedUntilWallMillis) {
  /** Nobody has told any. */
  public static final TaxHistory NONE = new TaxHistory(List.of(), 0);

  public TaxHistory {
    versions = List.copyOf(versions);
  }

  /** Taxes, and from when on orders have them. */
  @Json
  public record TaxVersion(long sinceWallMillis, Taxes taxes) {
    /** The same time as the API words it. */
    public String since() {
      return Instant.ofEpochMilli(sinceWallMillis).toString();
    }
  }

  /** What holds now; null when nothing was told. */
  public @Nullable TaxVersion latest() {
    return versions.isEmpty() ? null : versions.getLast();
  }

  /** What holds for an order; orders from before the first version have that one, too. */
  public TaxRates at(long orderedWallMillis) {
    TaxVersion found = null;
    for (TaxVersion version : versions) {
      if (found == null || version.sinceWallMillis <= orderedWallMillis) {
        found = version;
      }
    }
    return new TaxRates(found == null ? null : found.taxes);
  }

  /** The same followed by other taxes. */
  public TaxHistory with(long sinceWallMillis, Taxes taxes) {
    List<TaxVersion> longer = new ArrayList<>(versions);
    longer.add(new TaxVersion(sinceWallMillis, taxes));
    return new TaxHistory(longer, untaxedUntilWallMillis);
  }
}
