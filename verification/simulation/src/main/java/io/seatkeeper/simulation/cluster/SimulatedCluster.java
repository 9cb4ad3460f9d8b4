package io.seatkeeper.simulation.cluster;

import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.codec.VenueCodec;
import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.ConfigureShard;
import io.seatkeeper.core.command.Command.CopyChartChunk;
import io.seatkeeper.core.command.Command.CreateEvent;
import io.seatkeeper.core.command.Command.CreateWorkspace;
import io.seatkeeper.core.command.Command.NumberEvents;
import io.seatkeeper.core.command.Command.StoreChartChunk;
import io.seatkeeper.core.command.Command.SwitchBehaviour;
import io.seatkeeper.core.command.EventSettings;
import io.seatkeeper.core.engine.SeatEngine;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.ChartStored;
import io.seatkeeper.core.outcome.Outcome.Refused;
import io.seatkeeper.core.state.ChartView;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.simulation.model.NaiveShard;
import io.seatkeeper.simulation.workload.SeededRandom;
import io.seatkeeper.simulation.workload.WorkloadGenerator;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The simulation for one seed: machines, one shard or two with groups moving between them, clients
 * and faults. It runs on one thread and is fully determined by the seed.
 */
public final class SimulatedCluster {
  /** One seed in so many has two shards. */
  private static final int TWO_SHARDS = 4;

  private static final long HOUR = 60 * 60 * 1000;
  private static final int FIRST_EVENT_ELSEWHERE = 1_000_000;

  private final long seed;
  private final int machineCount;
  private final int stepCount;
  private final SeededRandom random;
  private final FaultRates faultRates;
  private final SimulationTrace trace;
  private final List<SimulatedMachine> machines = new ArrayList<>();
  private final List<SimulatedShard> shards = new ArrayList<>();
  private final ClientClusterView clientClusterView;
  private final WorkloadGenerator people;
  private final SimulatedClients simulatedClients;
  private final SimulatedGroupMover mover;
  private final SimulatedFaultInjector faultInjector;
  private long worldMillis = 1000;
  private int objects;

  private SimulatedCluster(Options options, long seed, boolean everything) {
    this.seed = seed;
    this.machineCount = options.replicas();
    this.stepCount = options.steps();
    this.random = new SeededRandom(seed);
    this.faultRates = FaultRates.of(random);
    this.trace = new SimulationTrace(everything);
    boolean two = seed % TWO_SHARDS == 2;
    int build =
        two || random.chance(75) ? SeatEngine.NEWEST_BEHAVIOUR : SeatEngine.OLDEST_BEHAVIOUR;
    for (int number = 0; number < machineCount; number++) {
      machines.add(new SimulatedMachine(number, build));
    }
    for (int shard = 0; shard < (two ? 2 : 1); shard++) {
      String name = "s" + (shard + 1);
      ReplicaAgreementCheck witness =
          new ReplicaAgreementCheck(name, trace, two ? null : new NaiveShard());
      trace.add(witness);
      shards.add(new SimulatedShard(name, random, faultRates, trace, witness, machines));
    }
    this.clientClusterView = new ClientClusterView(random, shards);
    int objectsOfEvent = (options.objects() + 2) / 3;
    this.people =
        new WorkloadGenerator(
            new SeededRandom(~seed),
            clientClusterView,
            clientClusterView,
            random.between(objectsOfEvent, objectsOfEvent + 10));
    if (!options.archives()) {
      people.leaveOutArchives();
    }
    this.simulatedClients =
        new SimulatedClients(random, faultRates, trace, clientClusterView, people);
    this.mover = new SimulatedGroupMover(random, trace, clientClusterView, simulatedClients);
    this.faultInjector =
        new SimulatedFaultInjector(random, faultRates, trace, machines, shards, simulatedClients);
  }

  /**
   * The size and features of a simulation.
   *
   * @param steps commands that are applied, at least
   * @param replicas machines, each with a replica of every shard
   * @param objects places in the events there are at first, at least
   * @param archives whether anything is archived
   */
  public record Options(int steps, int replicas, int objects, boolean archives) {
    /** The size that the documentation describes. */
    public static final Options USUAL = new Options(5000, 3, 200);

    public Options(int steps, int replicas, int objects) {
      this(steps, replicas, objects, true);
    }

    /** For a seed that found a fault before archives existed, and must keep its steps. */
    public Options withoutArchives() {
      return new Options(steps, replicas, objects, false);
    }
  }

  /**
   * The result of one seed.
   *
   * @param steps commands applied
   * @param objects places in the initial events
   * @param faults violations; empty if the seed passed
   * @param notes the latest incidents of machines and logs
   * @param log the steps up to the one that failed; empty if none did
   */
  public record Result(
      long seed,
      int steps,
      int objects,
      Map<SimulationEvent, Integer> happened,
      List<String> faults,
      List<String> notes,
      List<LoggedStep> log) {
    public boolean isWell() {
      return faults.isEmpty();
    }
  }

  /** Runs a seed once. A failure may have begun some steps before the reported one. */
  public static Result once(Options options, long seed) {
    return new SimulatedCluster(options, seed, false).run();
  }

  /** Runs a seed, and repeats a failing one with full checks to find the first failing step. */
  public static Result run(Options options, long seed) {
    Result result = once(options, seed);
    if (result.isWell()) {
      return result;
    }
    Result exact = new SimulatedCluster(options, seed, true).run();
    return exact.isWell() ? result : exact;
  }

  private Result run() {
    open();
    int rounds = 0;
    while (trace.size() < stepCount && !trace.hasFailed()) {
      round();
      if (++rounds > 100 * stepCount) {
        trace.fail(List.of("the world stands still after " + trace.size() + " steps"));
      }
    }
    if (!trace.hasFailed()) {
      end();
    }
    return new Result(
        seed,
        trace.size(),
        objects,
        trace.happened(),
        trace.faults(),
        trace.notes(),
        trace.hasFailed() ? List.copyOf(trace.steps()) : List.of());
  }

  /** Creates workspaces, charts and events, without faults. */
  private void open() {
    clientClusterView.pass(worldMillis);
    shards.forEach(shard -> shard.elect(worldMillis, simulatedClients));
    boolean newest = machines.getFirst().build() == SeatEngine.NEWEST_BEHAVIOUR;
    for (SimulatedShard shard : shards) {
      if (newest) {
        atOnce(shard, new SwitchBehaviour(SeatEngine.NEWEST_BEHAVIOUR));
      }
      if (random.chance(60)) {
        atOnce(shard, new ConfigureShard(random.between(60, 400), random.between(20_000, 200_000)));
      }
      if (shard != clientClusterView.home()) {
        atOnce(shard, new NumberEvents(FIRST_EVENT_ELSEWHERE, 2 * FIRST_EVENT_ELSEWHERE));
      }
    }
    clientClusterView.look();
    for (Command command : people.opening(newest)) {
      worldMillis += random.between(0, 50);
      clientClusterView.pass(worldMillis);
      atOnce(clientClusterView.home(), command);
    }
    clientClusterView.look();
    for (EventView event : clientClusterView.events()) {
      objects += event.venue().objectCount();
    }
  }

  private void atOnce(SimulatedShard shard, Command command) {
    if (trace.hasFailed()) {
      return;
    }
    Outcome outcome = shard.atOnce(command, worldMillis, simulatedClients);
    if (outcome instanceof Refused && command instanceof CreateEvent create) {
      shard.atOnce(withUsualSettings(create), worldMillis, simulatedClients);
    }
    if (!clientClusterView.hasTwoShards()
        || shard != clientClusterView.home()
        || trace.hasFailed()) {
      return;
    }
    SimulatedShard other = clientClusterView.other(shard);
    if (command instanceof CreateWorkspace) {
      other.atOnce(command, worldMillis, simulatedClients);
    } else if (command instanceof StoreChartChunk chunk && outcome instanceof ChartStored) {
      ChartView chart =
          Objects.requireNonNull(
              ClientClusterView.view(shard).chart(chunk.workspace(), chunk.chart()));
      Venue venue = chart.venue();
      other.atOnce(
          new CopyChartChunk(
              chunk.workspace(),
              chunk.chart(),
              chart.version(),
              1,
              0,
              1,
              Bytes.copyOf(VenueCodec.encode(venue))),
          worldMillis,
          simulatedClients);
    }
  }

  private static CreateEvent withUsualSettings(CreateEvent create) {
    return new CreateEvent(
        create.workspace(),
        create.key(),
        create.name(),
        create.chart(),
        create.chartVersion(),
        EventSettings.DEFAULT);
  }

  private void round() {
    passTime();
    machines.forEach(SimulatedMachine::pass);
    simulatedClients.act(faultInjector.oldestBuild());
    if (clientClusterView.hasTwoShards() && random.chance(6)) {
      mover.act();
    }
    for (SimulatedShard shard : shards) {
      if (random.chance(80)) {
        shard.propose(worldMillis);
      }
      if (random.chance(85)) {
        shard.commit(random.between(0, 4), simulatedClients);
      }
      shard.followAll();
      if (!shard.hasLeader() && random.chance(30)) {
        shard.elect(worldMillis, simulatedClients);
      }
    }
    faultInjector.strike();
  }

  private void passTime() {
    int kind = random.between(1, 1000);
    if (kind <= 600) {
      worldMillis += random.between(0, 40);
    } else if (kind <= 900) {
      worldMillis += random.between(40, 400);
    } else if (kind <= 970) {
      worldMillis += random.between(400, 3000);
    } else if (kind <= 998) {
      worldMillis += random.between(3000, 20_000);
    } else {
      worldMillis += random.chance(90) ? HOUR : 25 * HOUR;
    }
    clientClusterView.pass(worldMillis);
  }

  /** Brings every machine back and every replica to the end of its log, and compares them all. */
  private void end() {
    simulatedClients.goHome();
    faultInjector.end();
    for (SimulatedShard shard : shards) {
      shard.settle(worldMillis, simulatedClients);
    }
    List<String> faults = new ArrayList<>();
    for (SimulatedShard shard : shards) {
      if (trace.hasFailed()) {
        return;
      }
      SimulatedReplica first = shard.replicas().getFirst();
      for (SimulatedReplica replica : shard.replicas()) {
        if (replica.view().position() != shard.witness.position()) {
          faults.add("I3: " + replica.name + " does not reach the end of the log");
        }
        shard.witness.checkEverything(replica, faults);
        shard.witness.compareAtTheEnd(first, replica, faults);
      }
    }
    DurabilityCheck.compare(simulatedClients.told(), clientClusterView, trace, faults);
    if (!faults.isEmpty()) {
      trace.fail(faults);
    }
  }
}
