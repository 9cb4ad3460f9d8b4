package io.seatkeeper.server.ticketing.page;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Supplies the events that the pages list. Must not block, and never fails. */
@FunctionalInterface
public interface EventListingSource {
  EventListingSource NONE = () -> CompletableFuture.completedStage(List.of());

  /** Returns the events that have public details and are not over, soonest first. */
  CompletionStage<List<PublicEventListing>> listings();

  /** The listings of all cells, whereas {@link #listings} has this cell's. */
  default CompletionStage<List<PublicEventListing>> listingsOfAllCells() {
    return listings();
  }
}
