package io.seatkeeper.server.accounting.receipts;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.accounting.receipts.ReceiptBodies.ReceiptSeller;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Earlier versions of the event or seller details printed on receipts, oldest first.
 *
 * @param sellerRequired true once a receipt waits for a seller, instead of being issued without one
 * @param requiredAfter by placement group, the time on the group's own clock after which its
 *     receipts need a seller, even if a version without one ends later by another shard's clock
 */
@Json
public record WordingHistory(
    List<WordingVersion> versions,
    @Nullable Boolean sellerRequired,
    @Nullable Map<String, Long> requiredAfter) {
  public static final WordingHistory NONE = new WordingHistory(List.of(), null, null);

  public WordingHistory {
    versions = List.copyOf(versions);
  }

  /**
   * The wording of the receipts issued up to a time. It has an event or a seller.
   *
   * @param untilWallMillis inclusive, by the log's clock
   */
  @Json
  public record WordingVersion(
      long untilWallMillis, @Nullable EventWording event, @Nullable ReceiptSeller seller) {
    private boolean lacksSeller() {
      return seller != null && !seller.hasName();
    }
  }

  /**
   * An event's details on a receipt.
   *
   * @param chartVersion the version that names its places
   * @param ticketTypes their names by key
   */
  @Json
  public record EventWording(
      String name,
      @Nullable String startsAt,
      String timeZone,
      int chartVersion,
      Map<String, String> ticketTypes) {}

  /** The version for a receipt of this time; null when nothing was changed since. */
  public @Nullable WordingVersion versionAt(long issuedWallMillis) {
    return versions.stream()
        .filter(version -> issuedWallMillis <= version.untilWallMillis)
        .findFirst()
        .orElse(null);
  }

  /** Receipts up to this time have a version; 0 when none has. */
  public long untilWallMillis() {
    return versions.isEmpty() ? 0 : versions.getLast().untilWallMillis;
  }

  public boolean requiresSeller() {
    return Boolean.TRUE.equals(sellerRequired);
  }

  /** The receipts that already have a version keep it, even if it names no seller. */
  public WordingHistory withSellerRequired() {
    return new WordingHistory(versions, true, requiredAfter);
  }

  /** Requires a seller on a group's receipts after a time, unless the group has such a time. */
  public WordingHistory withSellerRequiredAfter(String group, long wallMillis) {
    Map<String, Long> times = new TreeMap<>(Objects.requireNonNullElse(requiredAfter, Map.of()));
    times.putIfAbsent(group, wallMillis);
    return new WordingHistory(versions, true, times);
  }

  /** Whether a group's new receipt of this time would fall into a version without a seller. */
  public boolean wouldOmitSeller(String group, long wallMillis) {
    return requiredAfterOf(group) == null
        && versions.stream()
            .anyMatch(version -> version.lacksSeller() && wallMillis <= version.untilWallMillis);
  }

  /** The versions as they apply to the receipts of one placement group. */
  public List<WordingVersion> versionsOf(String group) {
    Long after = requiredAfterOf(group);
    if (after == null) {
      return versions;
    }
    return versions.stream()
        .map(version ->
            version.lacksSeller() && after < version.untilWallMillis
                ? new WordingVersion(after, version.event, version.seller)
                : version)
        .toList();
  }

  private @Nullable Long requiredAfterOf(String group) {
    return requiredAfter == null ? null : requiredAfter.get(group);
  }

  /**
   * With a later version, which extends the last one if both say the same. A missing seller that is
   * required is no version: its receipts get the next seller.
   */
  public WordingHistory withVersion(WordingVersion version) {
    if (requiresSeller() && version.lacksSeller()) {
      return this;
    }
    if (version.untilWallMillis <= untilWallMillis()) {
      // Groups with a time of their own have issued receipts that only this version covers.
      return requiredAfter != null && !versions.isEmpty() && versions.getLast().lacksSeller()
          ? withVersion(new WordingVersion(untilWallMillis() + 1, version.event, version.seller))
          : this;
    }
    List<WordingVersion> newVersions = new ArrayList<>(versions);
    if (!newVersions.isEmpty()
        && Objects.equals(newVersions.getLast().event, version.event)
        && Objects.equals(newVersions.getLast().seller, version.seller)) {
      newVersions.removeLast();
    }
    newVersions.add(version);
    return new WordingHistory(newVersions, sellerRequired, requiredAfter);
  }
}
