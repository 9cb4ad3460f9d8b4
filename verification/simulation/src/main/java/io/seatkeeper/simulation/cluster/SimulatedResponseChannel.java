package io.seatkeeper.simulation.cluster;

import org.jspecify.annotations.Nullable;

/** Receives the response to a request, or notice that none will come. */
interface SimulatedResponseChannel {
  /** The leader answers a request that it applied at a position. */
  void answer(InFlightRequest request, SimulatedShard shard, int position);

  /** Nobody will answer a request; what became of it is unknown. */
  void silence(@Nullable InFlightRequest request);
}
