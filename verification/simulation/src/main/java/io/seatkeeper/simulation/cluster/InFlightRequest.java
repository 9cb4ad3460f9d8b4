package io.seatkeeper.simulation.cluster;

import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.outcome.Outcome;
import org.jspecify.annotations.Nullable;

/** A request as seen by its client, which does not know the outcome until a response arrives. */
final class InFlightRequest {
  final Request request;

  /** Null if the request is routed by its command. */
  final @Nullable SimulatedShard targetShard;

  private @Nullable Outcome lastOutcome;

  /** Creates a request whose deadlines are in simulation time. */
  InFlightRequest(Request request) {
    this.request = request;
    this.targetShard = null;
  }

  InFlightRequest(Request request, SimulatedShard targetShard) {
    this.request = request;
    this.targetShard = targetShard;
  }

  /** Returns the latest outcome received; null before the first. */
  @Nullable Outcome lastOutcome() {
    return lastOutcome;
  }

  void onResponse(Outcome outcome) {
    lastOutcome = outcome;
  }
}
