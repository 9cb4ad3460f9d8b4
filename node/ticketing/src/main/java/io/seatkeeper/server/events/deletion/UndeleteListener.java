package io.seatkeeper.server.events.deletion;

import io.seatkeeper.server.state.events.EventMetadata;

/** Catches up on what an event has missed while it was deleted. */
@FunctionalInterface
public interface UndeleteListener {
  /** Runs again if the request is repeated. */
  void afterUndelete(EventMetadata event) throws InterruptedException;
}
