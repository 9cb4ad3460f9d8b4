package io.seatkeeper.simulation.cluster;

import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.outcome.Outcome;
import org.jspecify.annotations.Nullable;

/** A request as seen by its client, which does not know the outcome until a response arrives. */
final class InFlightRequest {
  final Request request;

  /** Where it goes and nowhere else; null when its command says where. */
  final @Nullable SimulatedShard only;

  private @Nullable Outcome answer;

  /**
   * A request.
   *
   * @param request with its deadlines in the world's time
   */
  InFlightRequest(Request request) {
    this.request = request;
    this.only = null;
  }

  /** A request to one shard. */
  InFlightRequest(Request request, SimulatedShard only) {
    this.request = request;
    this.only = only;
  }

  /** The latest answer the client heard; null before the first. */
  @Nullable Outcome answer() {
    return answer;
  }

  void hear(Outcome outcome) {
    answer = outcome;
  }
}
