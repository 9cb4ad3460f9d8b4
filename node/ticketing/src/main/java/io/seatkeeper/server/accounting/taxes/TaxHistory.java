package io.seatkeeper.server.accounting.taxes;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.accounting.taxes.TaxRequests.Taxes;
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
  public static final TaxHistory NONE = new TaxHistory(List.of(), 0);

  public TaxHistory {
    versions = List.copyOf(versions);
  }

  /** Tax settings, and the time from which they apply to orders. */
  @Json
  public record TaxVersion(long sinceWallMillis, Taxes taxes) {
    public String since() {
      return Instant.ofEpochMilli(sinceWallMillis).toString();
    }
  }

  /** Returns null if no taxes were ever set. */
  public @Nullable TaxVersion latest() {
    return versions.isEmpty() ? null : versions.getLast();
  }

  /** The rates for an order. The first version also applies to orders that precede it. */
  public TaxRates ratesAt(long orderedWallMillis) {
    TaxVersion match = null;
    for (TaxVersion version : versions) {
      if (match == null || version.sinceWallMillis <= orderedWallMillis) {
        match = version;
      }
    }
    return new TaxRates(match == null ? null : match.taxes);
  }

  public TaxHistory withVersion(long sinceWallMillis, Taxes taxes) {
    List<TaxVersion> newVersions = new ArrayList<>(versions);
    newVersions.add(new TaxVersion(sinceWallMillis, taxes));
    return new TaxHistory(newVersions, untaxedUntilWallMillis);
  }
}
