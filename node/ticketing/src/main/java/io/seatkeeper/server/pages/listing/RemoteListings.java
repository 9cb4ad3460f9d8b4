package io.seatkeeper.server.pages.listing;

import io.avaje.jsonb.Json;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.cellcalls.CellCall;
import io.seatkeeper.server.cellcalls.CellCall.Empty;
import io.seatkeeper.server.cellcalls.Cells;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Caches the public listings of the other cells. A cell that cannot be reached keeps its last ones,
 * so that the public pages stay up.
 */
final class RemoteListings {
  private final Cells cells;
  private final TimeSource time;
  private final CellCall<Empty, Listings> call;
  private final Map<Integer, Listings> byCell = new ConcurrentHashMap<>();
  private @Nullable CompletableFuture<Void> refresh;
  private long refreshedNanos;

  @Json
  record Listings(List<PublicEventListing> items) {}

  RemoteListings(Cells cells, EventListingSource localSource, TimeSource time) {
    this.cells = cells;
    this.time = time;
    this.call =
        cells.define(
            "listings",
            Empty.class,
            Listings.class,
            _ ->
                new Listings(
                    localSource.listings().toCompletableFuture().join().stream()
                        .filter(PublicEventListing::listed)
                        .toList()));
  }

  /** Completes with listings that are as fresh as local ones. */
  synchronized CompletionStage<List<PublicEventListing>> fresh() {
    if (!cells.hasEventsElsewhere()) {
      byCell.clear();
      return CompletableFuture.completedStage(List.of());
    }
    if (refresh == null
        || (refresh.isDone() && time.nanos() - refreshedNanos > EventListingCache.FRESH_NANOS)) {
      refreshedNanos = time.nanos();
      refresh = CompletableFuture.runAsync(this::fetch, Thread::startVirtualThread);
    }
    return refresh.thenApply(_ -> cached());
  }

  /** Refreshes in the background, because an event's page must not wait for another region. */
  List<PublicEventListing> stale() {
    var _ = fresh();
    return cached();
  }

  private List<PublicEventListing> cached() {
    return byCell.values().stream().flatMap(entry -> entry.items.stream()).toList();
  }

  private void fetch() {
    byCell.keySet().retainAll(cells.numbers());
    try {
      byCell.putAll(call.onOtherHomes(new Empty()));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
