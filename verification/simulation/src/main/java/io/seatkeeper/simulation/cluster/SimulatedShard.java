package io.seatkeeper.simulation.cluster;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.Checkpoint;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.simulation.workload.SeededRandom;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One shard: a log stored on a majority of machines, a leader that may lose the log's tail, and a
 * replica on every machine.
 */
final class SimulatedShard {
  /** A log with more commands than that is not replayed from its beginning. */
  private static final int REPLAYED = 1500;

  final String name;
  final ReplicaAgreementCheck witness;
  private final SeededRandom random;
  private final FaultRates faultRates;
  private final SimulationTrace trace;
  private final List<SimulatedMachine> machines;
  private final List<SimulatedReplica> replicas = new ArrayList<>();
  private final List<SimulatedEntry> log = new ArrayList<>();

  /** Entries that the leader has written and no majority has yet. */
  private final List<SimulatedEntry> tail = new ArrayList<>();

  private final List<@Nullable InFlightRequest> waiting = new ArrayList<>();
  private final List<Request> waitingRequests = new ArrayList<>();
  private final SimulatedLeaderClock clock = new SimulatedLeaderClock();
  private @Nullable SimulatedMachine leader;
  private int term;
  private long lastLogMillis = 1000;
  private long lastWallMillis;

  /** Commands in the first so many entries of the log. */
  private int countedCommands;

  private int countedEntries;

  SimulatedShard(
      String name,
      SeededRandom random,
      FaultRates faultRates,
      SimulationTrace trace,
      ReplicaAgreementCheck witness,
      List<SimulatedMachine> machines) {
    this.name = name;
    this.random = random;
    this.faultRates = faultRates;
    this.trace = trace;
    this.witness = witness;
    this.machines = machines;
    for (SimulatedMachine machine : machines) {
      SimulatedReplica replica = new SimulatedReplica("machine " + machine.number, witness);
      replicas.add(replica);
      machine.replicas.add(replica);
      witness.beginWith(replica.view().stateHash());
    }
  }

  boolean hasLeader() {
    return leader != null;
  }

  /** The log's time now: it stands still while nobody leads. */
  long logMillis(long worldMillis) {
    return leader == null ? lastLogMillis : clock.logMillis(worldMillis);
  }

  /** The replica that has applied most; null when every machine is down. */
  @Nullable SimulatedReplica front() {
    SimulatedReplica front = null;
    for (SimulatedReplica replica : replicas) {
      if (replica.isAlive() && (front == null || replica.applied() > front.applied())) {
        front = replica;
      }
    }
    return front;
  }

  /** Queues a request, or drops it if there is no leader. */
  void receive(@Nullable InFlightRequest inFlightRequest, Request request) {
    if (leader != null) {
      waiting.add(inFlightRequest);
      waitingRequests.add(request);
    }
  }

  /** Appends an entry of queued requests to the leader's log. */
  void propose(long worldMillis) {
    SimulatedMachine leads = leader;
    if (leads == null || waiting.isEmpty()) {
      return;
    }
    int size = Math.min(waiting.size(), random.between(1, faultRates.batch()));
    List<Request> requests = new ArrayList<>();
    for (Request request : waitingRequests.subList(0, size)) {
      requests.add(withRealHash(replicas.get(leads.number).archives().fillIn(request)));
    }
    List<@Nullable InFlightRequest> flights = new ArrayList<>(waiting.subList(0, size));
    waiting.subList(0, size).clear();
    waitingRequests.subList(0, size).clear();
    tail.add(
        new SimulatedEntry(
            log.size() + tail.size() + 1,
            term,
            clock.logMillis(worldMillis),
            clock.wallMillis(leads.wallMillis(worldMillis)),
            flights,
            requests));
  }

  /** Fills in the position and hash of a checkpoint placeholder. */
  private Request withRealHash(Request request) {
    if (!(request.command() instanceof Checkpoint wish) || wish.position() > 0) {
      return request;
    }
    int position = (int) Math.max(0, witness.position() + wish.position());
    return new Request(new Checkpoint(position, witness.hashAt(position)), request.key());
  }

  /** Commits more entries. The leader applies them and responds; followers apply them later. */
  void commit(int most, SimulatedResponseChannel responseChannel) {
    SimulatedMachine leads = leader;
    if (leads == null || awake() * 2 <= machines.size()) {
      return;
    }
    int from = log.size();
    int count = Math.min(most, tail.size());
    log.addAll(tail.subList(0, count));
    tail.subList(0, count).clear();
    if (count > 0 && random.chance(15)) {
      follow(replicas.get(random.position(replicas.size())), log.size());
    }
    SimulatedReplica replica = replicas.get(leads.number);
    int position = witnessed(from);
    replica.applyUpTo(log, log.size());
    for (SimulatedEntry entry : log.subList(from, log.size())) {
      for (InFlightRequest inFlightRequest : entry.flights) {
        position++;
        if (inFlightRequest != null && entry.term == term && !witness.hasFailed()) {
          responseChannel.answer(inFlightRequest, this, position);
        }
      }
      lastLogMillis = Math.max(lastLogMillis, entry.logMillis);
      lastWallMillis = Math.max(lastWallMillis, entry.wallMillis);
    }
  }

  /** Commands in the first entries of the log. */
  private int witnessed(int entries) {
    int commands = countedCommands;
    for (int at = countedEntries; at < entries; at++) {
      commands += log.get(at).flights.size();
    }
    countedCommands = commands;
    countedEntries = entries;
    return commands;
  }

  private int awake() {
    int awake = 0;
    for (SimulatedMachine machine : machines) {
      awake += machine.isAwake() ? 1 : 0;
    }
    return awake;
  }

  /** A follower applies some of what it has missed. */
  void follow(SimulatedReplica replica, int end) {
    int machine = replicas.indexOf(replica);
    if (machines.get(machine).isAwake()) {
      replica.applyUpTo(log, Math.min(end, log.size()));
    }
  }

  /** All followers apply some of what they have missed. */
  void followAll() {
    for (SimulatedReplica replica : replicas) {
      if (replica.applied() < log.size()) {
        follow(replica, replica.applied() + random.between(0, faultRates.lag()));
      }
    }
  }

  /** Removes the leader. Some of its uncommitted entries survive. */
  void depose(SimulatedResponseChannel responseChannel) {
    if (leader == null) {
      return;
    }
    leader = null;
    int survivors = random.chance(40) ? random.between(0, tail.size()) : tail.size() / 2;
    for (SimulatedEntry lost : tail.subList(survivors, tail.size())) {
      trace.count(SimulationEvent.ENTRY_LOST);
      lost.flights.forEach(responseChannel::silence);
    }
    tail.subList(0, survivors).forEach(entry -> entry.flights.forEach(responseChannel::silence));
    tail.subList(survivors, tail.size()).clear();
    waiting.forEach(responseChannel::silence);
    waiting.clear();
    waitingRequests.clear();
  }

  /** Elects a leader if there is none and a majority is running. */
  void elect(long worldMillis, SimulatedResponseChannel responseChannel) {
    List<SimulatedMachine> candidates =
        machines.stream().filter(SimulatedMachine::isAwake).toList();
    if (leader != null || candidates.size() * 2 <= machines.size()) {
      return;
    }
    SimulatedMachine elected = random.oneOf(candidates);
    term++;
    SimulatedReplica replica = replicas.get(elected.number);
    replica.applyUpTo(log, log.size());
    long logMillis = lastLogMillis;
    long wallMillis = lastWallMillis;
    leader = elected;
    boolean clockFirst = random.chance(50);
    if (clockFirst) {
      clock.continueFrom(logMillis, wallMillis, worldMillis);
    }
    commit(tail.size(), responseChannel);
    if (!clockFirst) {
      clock.continueFrom(lastLogMillis, lastWallMillis, worldMillis);
    }
    trace.count(SimulationEvent.ELECTION);
    trace.note(elected + " leads " + name + " in term " + term);
  }

  boolean isLedBy(SimulatedMachine machine) {
    return machine.equals(leader);
  }

  /** Applies a command at once, on every machine, before anything goes wrong. */
  Outcome atOnce(Command command, long worldMillis, SimulatedResponseChannel responseChannel) {
    receive(null, Request.unkeyed(command));
    propose(worldMillis);
    commit(tail.size(), responseChannel);
    replicas.forEach(replica -> follow(replica, log.size()));
    return witness.answerAt(witness.position()).outcome();
  }

  void restart(SimulatedReplica replica, boolean emptyDisk) {
    if (!emptyDisk) {
      trace.count(SimulationEvent.RESTART);
      replica.restart();
      return;
    }
    trace.count(SimulationEvent.EMPTY_DISK);
    SimulatedReplica donor =
        replicas.stream()
            .filter(other -> other != replica && other.hasSnapshot())
            .findFirst()
            .orElse(null);
    if (donor == null || (witness.position() < REPLAYED && random.chance(50))) {
      replica.restartFromNothing();
    } else {
      replica.restartFrom(donor);
    }
  }

  /** Brings every replica to the end of the log. */
  void settle(long worldMillis, SimulatedResponseChannel responseChannel) {
    elect(worldMillis, responseChannel);
    while (!waiting.isEmpty() && !witness.hasFailed()) {
      propose(worldMillis);
    }
    commit(tail.size(), responseChannel);
    for (SimulatedReplica replica : replicas) {
      follow(replica, log.size());
    }
  }

  List<SimulatedReplica> replicas() {
    return replicas;
  }
}
