package io.seatkeeper.simulation.cluster;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.outcome.ApplyResult;
import io.seatkeeper.core.outcome.Outcome.Refused;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.simulation.world.Dice;
import io.seatkeeper.simulation.world.WorldGenerator;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Everybody who asks for something: sends requests that may be lost, late or doubled, and asks
 * again under the same key when no answer comes.
 */
final class Clientele implements Mailbox {
  /** Requests without an answer that are still remembered. */
  private static final int PATIENCE = 100;

  private static final int LONGEST_DELAY_ROUNDS = 60;

  private static final Set<Rejection> TRY_AGAIN =
      Set.of(Rejection.GROUP_FROZEN, Rejection.GROUP_MOVED, Rejection.REQUEST_LOG_FULL);

  private final Dice dice;
  private final Weather weather;
  private final Chronicle chronicle;
  private final Town town;
  private final WorldGenerator people;
  private final List<Flight> unanswered = new ArrayList<>();
  private final List<Late> late = new ArrayList<>();
  private final List<Told> told = new ArrayList<>();
  private int round;

  /** A request on its way until a round. */
  private record Late(int round, Flight flight, SimulatedShard shard, Request request) {}

  /** What a client heard. */
  record Told(Request request, SimulatedShard shard, int position, ApplyResult answer) {}

  Clientele(Dice dice, Weather weather, Chronicle chronicle, Town town, WorldGenerator people) {
    this.dice = dice;
    this.weather = weather;
    this.chronicle = chronicle;
    this.town = town;
    this.people = people;
  }

  /** Somebody asks for something, or asks again. */
  void act(int oldestBuild) {
    round++;
    arriveLate();
    if (!town.isVisible()) {
      return;
    }
    town.look();
    if (!unanswered.isEmpty() && dice.chance(25)) {
      askAgain();
      return;
    }
    Request wished = people.nextRequest();
    Command command = town.allowed(wished.command(), oldestBuild);
    send(new Flight(new Request(command, wished.key())));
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

  /** Whoever has no key does not ask again: it might be done twice. */
  private void askAgain() {
    Flight flight = unanswered.remove(dice.position(unanswered.size()));
    if (flight.request.key() != null) {
      chronicle.count(Happening.RETRY);
      send(flight);
    }
  }

  /** Sends a request wherever its command belongs. */
  void send(Flight flight) {
    SimulatedShard only = flight.only;
    send(flight, only == null ? town.shardFor(flight.request.command()) : only);
  }

  void send(Flight flight, SimulatedShard shard) {
    Command command = town.inTimeOf(shard, flight.request.command());
    Request request = new Request(command, flight.request.key());
    if (!shard.hasLeader() || dice.chance(weather.requestsLost())) {
      silence(flight);
    } else if (dice.chance(weather.late())) {
      silence(flight);
      delay(flight, shard, request);
    } else {
      shard.receive(flight, request);
      if (dice.chance(weather.doubled()) && request.key() != null) {
        chronicle.count(Happening.DOUBLED);
        if (dice.chance(50)) {
          shard.receive(flight, request);
        } else {
          delay(flight, shard, request);
        }
      }
    }
  }

  private void delay(Flight flight, SimulatedShard shard, Request request) {
    late.add(new Late(round + dice.between(1, LONGEST_DELAY_ROUNDS), flight, shard, request));
  }

  @Override
  public void answer(Flight flight, SimulatedShard shard, int position) {
    if (dice.chance(weather.answersLost())) {
      silence(flight);
      return;
    }
    ApplyResult answer = shard.witness.answerAt(position);
    chronicle.count(Happening.ANSWER);
    if (answer.repeated()) {
      chronicle.count(Happening.REPEATED);
    }
    flight.hear(answer.outcome());
    told.add(new Told(flight.request, shard, position, answer));
    if (answer.outcome() instanceof Refused refused
        && TRY_AGAIN.contains(refused.rejection())
        && dice.chance(60)) {
      silence(flight);
    }
  }

  @Override
  public void silence(@Nullable Flight flight) {
    if (flight != null) {
      if (unanswered.size() == PATIENCE) {
        unanswered.remove(dice.position(PATIENCE));
      }
      unanswered.add(flight);
    }
  }

  /** Nobody asks for anything any more, and what is on its way is lost. */
  void goHome() {
    unanswered.clear();
    late.clear();
  }

  List<Told> told() {
    return told;
  }
}
