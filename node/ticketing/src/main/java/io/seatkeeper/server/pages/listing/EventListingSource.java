package io.seatkeeper.server.pages.listing;

import io.seatkeeper.core.command.Prices;
import java.util.List;
import java.util.Optional;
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

  /** An event with the prices that it advertises. */
  record PricedListing(PublicEventListing listing, Prices prices) {}

  /** Finds any event of this cell but a draft. Unlike the lists, it fails if it cannot read. */
  default CompletionStage<Optional<PricedListing>> find(String event) {
    return CompletableFuture.completedStage(Optional.empty());
  }
}
