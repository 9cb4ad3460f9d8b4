package io.seatkeeper.simulation.cluster;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.outcome.ApplyResult;
import io.seatkeeper.core.outcome.Outcome.Refused;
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
  private static final int PATIENCE = 100;

  private static final int LONGEST_DELAY_ROUNDS = 60;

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
  private final WorkloadGenerator people;
  private final List<InFlightRequest> unanswered = new ArrayList<>();
  private final List<Late> late = new ArrayList<>();
  private final List<Told> told = new ArrayList<>();
  private int round;

  /** A request that arrives in a later round. */
  private record Late(int round, InFlightRequest flight, SimulatedShard shard, Request request) {}

  record Told(Request request, SimulatedShard shard, int position, ApplyResult answer) {}

  SimulatedClients(
      SeededRandom random,
      FaultRates faultRates,
      SimulationTrace trace,
      ClientClusterView clientClusterView,
      WorkloadGenerator people) {
    this.random = random;
    this.faultRates = faultRates;
    this.trace = trace;
    this.clientClusterView = clientClusterView;
    this.people = people;
  }

  /** Sends a new request or retries one. */
  void act(int oldestBuild) {
    round++;
    arriveLate();
    if (!clientClusterView.isVisible()) {
      return;
    }
    clientClusterView.look();
    if (!unanswered.isEmpty() && random.chance(25)) {
      askAgain();
      return;
    }
    Request wished = people.nextRequest();
    Command command = clientClusterView.allowed(wished.command(), oldestBuild);
    send(new InFlightRequest(new Request(command, wished.key())));
  }

  private void arriveLate() {
    for (int at = late.size() - 1; at >= 0; at--) {
      Late one = late.get(at);
      if (one.round() <= round) {
        late.remove(at);
        one.shard().receive(one.flight(), one.request());
      }
    }
  }

  /** A request without a key is not retried: it might be applied twice. */
  private void askAgain() {
    InFlightRequest flight = unanswered.remove(random.position(unanswered.size()));
    if (flight.request.key() != null) {
      trace.count(SimulationEvent.RETRY);
      send(flight);
    }
  }

  void send(InFlightRequest flight) {
    SimulatedShard only = flight.only;
    send(flight, only == null ? clientClusterView.shardFor(flight.request.command()) : only);
  }

  void send(InFlightRequest flight, SimulatedShard shard) {
    Command command = clientClusterView.inTimeOf(shard, flight.request.command());
    Request request = new Request(command, flight.request.key());
    if (!shard.hasLeader() || random.chance(faultRates.requestsLost())) {
      silence(flight);
    } else if (random.chance(faultRates.late())) {
      silence(flight);
      delay(flight, shard, request);
    } else {
      shard.receive(flight, request);
      if (random.chance(faultRates.doubled()) && request.key() != null) {
        trace.count(SimulationEvent.DOUBLED);
        if (random.chance(50)) {
          shard.receive(flight, request);
        } else {
          delay(flight, shard, request);
        }
      }
    }
  }

  private void delay(InFlightRequest flight, SimulatedShard shard, Request request) {
    late.add(new Late(round + random.between(1, LONGEST_DELAY_ROUNDS), flight, shard, request));
  }

  @Override
  public void answer(InFlightRequest flight, SimulatedShard shard, int position) {
    if (random.chance(faultRates.answersLost())) {
      silence(flight);
      return;
    }
    ApplyResult answer = shard.witness.answerAt(position);
    trace.count(SimulationEvent.ANSWER);
    if (answer.repeated()) {
      trace.count(SimulationEvent.REPEATED);
    }
    flight.hear(answer.outcome());
    told.add(new Told(flight.request, shard, position, answer));
    if (answer.outcome() instanceof Refused refused
        && TRY_AGAIN.contains(refused.rejection())
        && random.chance(60)) {
      silence(flight);
    }
  }

  @Override
  public void silence(@Nullable InFlightRequest flight) {
    if (flight != null) {
      if (unanswered.size() == PATIENCE) {
        unanswered.remove(random.position(PATIENCE));
      }
      unanswered.add(flight);
    }
  }

  /** Drops pending retries and delayed requests. */
  void goHome() {
    unanswered.clear();
    late.clear();
  }

  List<Told> told() {
    return told;
  }
}
