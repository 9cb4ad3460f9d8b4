package io.seatkeeper.server.api.inventory.watch;

import io.seatkeeper.server.api.inventory.context.EventMetadata;

/** Catches up on what an event has missed while it was deleted. */
@FunctionalInterface
public interface UndeleteListener {
  /** Runs again if the request is repeated. */
  void afterUndelete(EventMetadata event) throws InterruptedException;
}
