package io.seatkeeper.simulation.cluster;

import org.jspecify.annotations.Nullable;

/** Receives the response to a request, or notice that none will come. */
interface SimulatedResponseChannel {
  /** Delivers the response to the request that the leader applied at a position. */
  void respond(InFlightRequest request, SimulatedShard shard, int position);

  /** Reports that no response will come, so the request's outcome is unknown. */
  void onNoResponse(@Nullable InFlightRequest request);
}
