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
  private static final int MAX_REPLAYED_COMMANDS = 1500;

  final String name;
  final ReplicaAgreementCheck agreementCheck;
  private final SeededRandom random;
  private final FaultRates faultRates;
  private final SimulationTrace trace;
  private final List<SimulatedMachine> machines;
  private final List<SimulatedReplica> replicas = new ArrayList<>();
  private final List<SimulatedEntry> log = new ArrayList<>();

  /** Entries that the leader has written and no majority has yet. */
  private final List<SimulatedEntry> uncommitted = new ArrayList<>();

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
      ReplicaAgreementCheck agreementCheck,
      List<SimulatedMachine> machines) {
    this.name = name;
    this.random = random;
    this.faultRates = faultRates;
    this.trace = trace;
    this.agreementCheck = agreementCheck;
    this.machines = machines;
    for (SimulatedMachine machine : machines) {
      SimulatedReplica replica = new SimulatedReplica("machine " + machine.number, agreementCheck);
      replicas.add(replica);
      machine.replicas.add(replica);
      agreementCheck.setInitialHash(replica.view().stateHash());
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
  @Nullable SimulatedReplica mostAdvancedReplica() {
    SimulatedReplica front = null;
    for (SimulatedReplica replica : replicas) {
      if (replica.isAlive()
          && (front == null || replica.appliedEntries() > front.appliedEntries())) {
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
      requests.add(withRealHash(replicas.get(leads.number).archives().fillPlaceholders(request)));
    }
    List<@Nullable InFlightRequest> flights = new ArrayList<>(waiting.subList(0, size));
    waiting.subList(0, size).clear();
    waitingRequests.subList(0, size).clear();
    uncommitted.add(
        new SimulatedEntry(
            log.size() + uncommitted.size() + 1,
            term,
            clock.logMillis(worldMillis),
            clock.wallMillis(leads.wallMillis(worldMillis)),
            flights,
            requests));
  }

  /** Fills in the position and hash of a checkpoint placeholder. */
  private Request withRealHash(Request request) {
    if (!(request.command() instanceof Checkpoint placeholder) || placeholder.position() > 0) {
      return request;
    }
    int position = (int) Math.max(0, agreementCheck.position() + placeholder.position());
    return new Request(new Checkpoint(position, agreementCheck.hashAt(position)), request.key());
  }

  /** Commits more entries. The leader applies them and responds; followers apply them later. */
  void commit(int maxEntries, SimulatedResponseChannel responseChannel) {
    SimulatedMachine leads = leader;
    if (leads == null || countRunningMachines() * 2 <= machines.size()) {
      return;
    }
    int from = log.size();
    int count = Math.min(maxEntries, uncommitted.size());
    log.addAll(uncommitted.subList(0, count));
    uncommitted.subList(0, count).clear();
    if (count > 0 && random.chance(15)) {
      catchUpReplica(replicas.get(random.nextIndex(replicas.size())), log.size());
    }
    SimulatedReplica replica = replicas.get(leads.number);
    int position = countCommands(from);
    replica.applyUpTo(log, log.size());
    for (SimulatedEntry entry : log.subList(from, log.size())) {
      for (InFlightRequest inFlightRequest : entry.flights) {
        position++;
        if (inFlightRequest != null && entry.term == term && !agreementCheck.hasFailed()) {
          responseChannel.respond(inFlightRequest, this, position);
        }
      }
      lastLogMillis = Math.max(lastLogMillis, entry.logMillis);
      lastWallMillis = Math.max(lastWallMillis, entry.wallMillis);
    }
  }

  /** Commands in the first entries of the log. */
  private int countCommands(int entries) {
    int commands = countedCommands;
    for (int i = countedEntries; i < entries; i++) {
      commands += log.get(i).flights.size();
    }
    countedCommands = commands;
    countedEntries = entries;
    return commands;
  }

  private int countRunningMachines() {
    int awake = 0;
    for (SimulatedMachine machine : machines) {
      awake += machine.isRunning() ? 1 : 0;
    }
    return awake;
  }

  /** A follower applies some of what it has missed. */
  void catchUpReplica(SimulatedReplica replica, int end) {
    int machine = replicas.indexOf(replica);
    if (machines.get(machine).isRunning()) {
      replica.applyUpTo(log, Math.min(end, log.size()));
    }
  }

  /** All followers apply some of what they have missed. */
  void advanceFollowers() {
    for (SimulatedReplica replica : replicas) {
      if (replica.appliedEntries() < log.size()) {
        catchUpReplica(replica, replica.appliedEntries() + random.between(0, faultRates.lag()));
      }
    }
  }

  /** Removes the leader. Some of its uncommitted entries survive. */
  void deposeLeader(SimulatedResponseChannel responseChannel) {
    if (leader == null) {
      return;
    }
    leader = null;
    int survivors =
        random.chance(40) ? random.between(0, uncommitted.size()) : uncommitted.size() / 2;
    for (SimulatedEntry lostEntry : uncommitted.subList(survivors, uncommitted.size())) {
      trace.countEvent(SimulationEvent.ENTRY_LOST);
      lostEntry.flights.forEach(responseChannel::onNoResponse);
    }
    uncommitted
        .subList(0, survivors)
        .forEach(entry -> entry.flights.forEach(responseChannel::onNoResponse));
    uncommitted.subList(survivors, uncommitted.size()).clear();
    waiting.forEach(responseChannel::onNoResponse);
    waiting.clear();
    waitingRequests.clear();
  }

  /** Elects a leader if there is none and a majority is running. */
  void electLeader(long worldMillis, SimulatedResponseChannel responseChannel) {
    List<SimulatedMachine> candidates =
        machines.stream().filter(SimulatedMachine::isRunning).toList();
    if (leader != null || candidates.size() * 2 <= machines.size()) {
      return;
    }
    SimulatedMachine winner = random.oneOf(candidates);
    term++;
    SimulatedReplica replica = replicas.get(winner.number);
    replica.applyUpTo(log, log.size());
    long logMillis = lastLogMillis;
    long wallMillis = lastWallMillis;
    leader = winner;
    boolean clockFirst = random.chance(50);
    if (clockFirst) {
      clock.continueFrom(logMillis, wallMillis, worldMillis);
    }
    commit(uncommitted.size(), responseChannel);
    if (!clockFirst) {
      clock.continueFrom(lastLogMillis, lastWallMillis, worldMillis);
    }
    trace.countEvent(SimulationEvent.ELECTION);
    trace.addNote(winner + " leads " + name + " in term " + term);
  }

  boolean isLedBy(SimulatedMachine machine) {
    return machine.equals(leader);
  }

  /** Applies a command at once, on every machine, before anything goes wrong. */
  Outcome applyImmediately(
      Command command, long worldMillis, SimulatedResponseChannel responseChannel) {
    receive(null, Request.unkeyed(command));
    propose(worldMillis);
    commit(uncommitted.size(), responseChannel);
    replicas.forEach(replica -> catchUpReplica(replica, log.size()));
    return agreementCheck.resultAt(agreementCheck.position()).outcome();
  }

  void restart(SimulatedReplica replica, boolean emptyDisk) {
    if (!emptyDisk) {
      trace.countEvent(SimulationEvent.RESTART);
      replica.restart();
      return;
    }
    trace.countEvent(SimulationEvent.EMPTY_DISK);
    SimulatedReplica donor =
        replicas.stream()
            .filter(other -> other != replica && other.hasSnapshot())
            .findFirst()
            .orElse(null);
    if (donor == null || (agreementCheck.position() < MAX_REPLAYED_COMMANDS && random.chance(50))) {
      replica.restartWithEmptyDisk();
    } else {
      replica.restartFromSnapshotOf(donor);
    }
  }

  /** Brings every replica to the end of the log. */
  void drainLog(long worldMillis, SimulatedResponseChannel responseChannel) {
    electLeader(worldMillis, responseChannel);
    while (!waiting.isEmpty() && !agreementCheck.hasFailed()) {
      propose(worldMillis);
    }
    commit(uncommitted.size(), responseChannel);
    for (SimulatedReplica replica : replicas) {
      catchUpReplica(replica, log.size());
    }
  }

  List<SimulatedReplica> replicas() {
    return replicas;
  }
}
