package io.seatkeeper.simulation.cluster;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.outcome.ApplyResult;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.simulation.workload.SeededRandom;
import io.seatkeeper.simulation.workload.WorkloadGenerator;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The clients of a simulation. Their requests may be lost, delayed or duplicated, and they retry
 * with the same idempotency key when no response arrives.
 */
final class SimulatedClients implements SimulatedResponseChannel {
  /** Limit on the requests that are kept for a retry. */
  private static final int MAX_PENDING_RETRIES = 100;

  private static final int MAX_DELAY_ROUNDS = 60;

  private static final Set<Rejection> TRY_AGAIN =
      Set.of(
          Rejection.GROUP_FROZEN,
          Rejection.GROUP_MOVED,
          Rejection.REQUEST_LOG_FULL,
          Rejection.ARCHIVED);

  private final SeededRandom random;
  private final FaultRates faultRates;
  private final SimulationTrace trace;
  private final ClientClusterView clientClusterView;
  private final WorkloadGenerator workload;
  private final List<InFlightRequest> unanswered = new ArrayList<>();
  private final List<DelayedRequest> delayed = new ArrayList<>();
  private final List<ReceivedResponse> responses = new ArrayList<>();
  private int round;

  /** A request that arrives in a later round. */
  private record DelayedRequest(
      int round, InFlightRequest flight, SimulatedShard shard, Request request) {}

  record ReceivedResponse(
      Request request, SimulatedShard shard, int position, ApplyResult result) {}

  SimulatedClients(
      SeededRandom random,
      FaultRates faultRates,
      SimulationTrace trace,
      ClientClusterView clientClusterView,
      WorkloadGenerator workload) {
    this.random = random;
    this.faultRates = faultRates;
    this.trace = trace;
    this.clientClusterView = clientClusterView;
    this.workload = workload;
  }

  /** Sends a new request or retries one. */
  void runRound(int oldestBuild) {
    round++;
    deliverDelayed();
    if (!clientClusterView.hasLiveReplicas()) {
      return;
    }
    clientClusterView.refresh();
    if (!unanswered.isEmpty() && random.chance(25)) {
      retryRequest();
      return;
    }
    Request request = workload.nextRequest();
    Command command = clientClusterView.toAllowedCommand(request.command(), oldestBuild);
    send(new InFlightRequest(new Request(command, request.key())));
  }

  private void deliverDelayed() {
    for (int i = delayed.size() - 1; i >= 0; i--) {
      DelayedRequest request = delayed.get(i);
      if (request.round() <= round) {
        delayed.remove(i);
        request.shard().receive(request.flight(), request.request());
      }
    }
  }

  /** A request without a key is not retried: it might be applied twice. */
  private void retryRequest() {
    InFlightRequest flight = unanswered.remove(random.nextIndex(unanswered.size()));
    if (flight.request.key() != null) {
      trace.countEvent(SimulationEvent.RETRY);
      send(flight);
    }
  }

  void send(InFlightRequest flight) {
    SimulatedShard target = flight.targetShard;
    send(flight, target == null ? clientClusterView.shardFor(flight.request.command()) : target);
  }

  void send(InFlightRequest flight, SimulatedShard shard) {
    Command command = clientClusterView.toShardTime(shard, flight.request.command());
    Request request = new Request(command, flight.request.key());
    if (!shard.hasLeader() || random.chance(faultRates.requestsLost())) {
      onNoResponse(flight);
    } else if (random.chance(faultRates.late())) {
      onNoResponse(flight);
      delay(flight, shard, request);
    } else {
      shard.receive(flight, request);
      if (random.chance(faultRates.doubled()) && request.key() != null) {
        trace.countEvent(SimulationEvent.DOUBLED);
        if (random.chance(50)) {
          shard.receive(flight, request);
        } else {
          delay(flight, shard, request);
        }
      }
    }
  }

  private void delay(InFlightRequest flight, SimulatedShard shard, Request request) {
    delayed.add(
        new DelayedRequest(round + random.between(1, MAX_DELAY_ROUNDS), flight, shard, request));
  }

  @Override
  public void respond(InFlightRequest flight, SimulatedShard shard, int position) {
    if (random.chance(faultRates.answersLost())) {
      onNoResponse(flight);
      return;
    }
    ApplyResult result = shard.agreementCheck.resultAt(position);
    trace.countEvent(SimulationEvent.ANSWER);
    if (result.repeated()) {
      trace.countEvent(SimulationEvent.REPEATED);
    }
    flight.onResponse(result.outcome());
    responses.add(new ReceivedResponse(flight.request, shard, position, result));
    if (result.outcome() instanceof Rejected outcome
        && TRY_AGAIN.contains(outcome.rejection())
        && random.chance(60)) {
      onNoResponse(flight);
    }
  }

  @Override
  public void onNoResponse(@Nullable InFlightRequest flight) {
    if (flight != null) {
      if (unanswered.size() == MAX_PENDING_RETRIES) {
        unanswered.remove(random.nextIndex(MAX_PENDING_RETRIES));
      }
      unanswered.add(flight);
    }
  }

  /** Drops pending retries and delayed requests. */
  void stop() {
    unanswered.clear();
    delayed.clear();
  }

  List<ReceivedResponse> responses() {
    return responses;
  }
}
