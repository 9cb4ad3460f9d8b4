package io.seatkeeper.server.ticketing.page;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Supplies the events that the pages list. Must not block, and never fails. */
@FunctionalInterface
public interface EventListingSource {
  /** Knows of no show. */
  EventListingSource NONE = () -> CompletableFuture.completedStage(List.of());

  /** All shows that are not over and of which something is told, the next one first. */
  CompletionStage<List<PublicEventListing>> shows();
}
