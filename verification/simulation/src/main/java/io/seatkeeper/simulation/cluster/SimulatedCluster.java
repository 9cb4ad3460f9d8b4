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
import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.command.EventSettings;
import io.seatkeeper.core.engine.SeatEngine;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.ChartStored;
import io.seatkeeper.core.outcome.Outcome.Rejected;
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
  private final WorkloadGenerator workload;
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
        two || random.chance(75)
            ? SeatEngine.NEWEST_FEATURE_VERSION
            : SeatEngine.OLDEST_FEATURE_VERSION;
    for (int number = 0; number < machineCount; number++) {
      machines.add(new SimulatedMachine(number, build));
    }
    for (int shard = 0; shard < (two ? 2 : 1); shard++) {
      String name = "s" + (shard + 1);
      ReplicaAgreementCheck agreementCheck =
          new ReplicaAgreementCheck(name, trace, two ? null : new NaiveShard());
      trace.addAgreementCheck(agreementCheck);
      shards.add(new SimulatedShard(name, random, faultRates, trace, agreementCheck, machines));
    }
    this.clientClusterView = new ClientClusterView(random, shards);
    int objectsOfEvent = (options.objects() + 2) / 3;
    this.workload =
        new WorkloadGenerator(
            new SeededRandom(~seed),
            clientClusterView,
            clientClusterView,
            random.between(objectsOfEvent, objectsOfEvent + 10));
    if (!options.archives()) {
      workload.disableArchives();
    }
    this.simulatedClients =
        new SimulatedClients(random, faultRates, trace, clientClusterView, workload);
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
    public boolean passed() {
      return faults.isEmpty();
    }
  }

  /** Runs a seed once. A failure may have begun some steps before the reported one. */
  public static Result runOnce(Options options, long seed) {
    return new SimulatedCluster(options, seed, false).run();
  }

  /** Runs a seed, and repeats a failing one with full checks to find the first failing step. */
  public static Result run(Options options, long seed) {
    Result result = runOnce(options, seed);
    if (result.passed()) {
      return result;
    }
    Result exactResult = new SimulatedCluster(options, seed, true).run();
    return exactResult.passed() ? result : exactResult;
  }

  private Result run() {
    setUpSale();
    int rounds = 0;
    while (trace.size() < stepCount && !trace.hasFailed()) {
      runRound();
      if (++rounds > 100 * stepCount) {
        trace.fail(List.of("the world stands still after " + trace.size() + " steps"));
      }
    }
    if (!trace.hasFailed()) {
      recoverAndVerify();
    }
    return new Result(
        seed,
        trace.size(),
        objects,
        trace.eventCounts(),
        trace.faults(),
        trace.notes(),
        trace.hasFailed() ? List.copyOf(trace.steps()) : List.of());
  }

  /** Creates workspaces, charts and events, without faults. */
  private void setUpSale() {
    clientClusterView.advanceTo(worldMillis);
    shards.forEach(shard -> shard.electLeader(worldMillis, simulatedClients));
    boolean newest = machines.getFirst().buildVersion() == SeatEngine.NEWEST_FEATURE_VERSION;
    for (SimulatedShard shard : shards) {
      if (newest) {
        applyImmediately(shard, new SwitchFeatureVersion(SeatEngine.NEWEST_FEATURE_VERSION));
      }
      if (random.chance(60)) {
        applyImmediately(
            shard, new ConfigureShard(random.between(60, 400), random.between(20_000, 200_000)));
      }
      if (shard != clientClusterView.catalogueShard()) {
        applyImmediately(shard, new NumberEvents(FIRST_EVENT_ELSEWHERE, 2 * FIRST_EVENT_ELSEWHERE));
      }
    }
    clientClusterView.refresh();
    for (Command command : workload.setupCommands(newest)) {
      worldMillis += random.between(0, 50);
      clientClusterView.advanceTo(worldMillis);
      applyImmediately(clientClusterView.catalogueShard(), command);
    }
    clientClusterView.refresh();
    for (EventView event : clientClusterView.events()) {
      objects += event.venue().objectCount();
    }
  }

  private void applyImmediately(SimulatedShard shard, Command command) {
    if (trace.hasFailed()) {
      return;
    }
    Outcome outcome = shard.applyImmediately(command, worldMillis, simulatedClients);
    if (outcome instanceof Rejected && command instanceof CreateEvent create) {
      shard.applyImmediately(withDefaultSettings(create), worldMillis, simulatedClients);
    }
    if (!clientClusterView.hasTwoShards()
        || shard != clientClusterView.catalogueShard()
        || trace.hasFailed()) {
      return;
    }
    SimulatedShard other = clientClusterView.otherShard(shard);
    if (command instanceof CreateWorkspace) {
      other.applyImmediately(command, worldMillis, simulatedClients);
    } else if (command instanceof StoreChartChunk chunk && outcome instanceof ChartStored) {
      ChartView chart =
          Objects.requireNonNull(
              ClientClusterView.view(shard).chart(chunk.workspace(), chunk.chart()));
      Venue venue = chart.venue();
      other.applyImmediately(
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

  private static CreateEvent withDefaultSettings(CreateEvent create) {
    return new CreateEvent(
        create.workspace(),
        create.key(),
        create.name(),
        create.chart(),
        create.chartVersion(),
        EventSettings.DEFAULT);
  }

  private void runRound() {
    advanceTime();
    machines.forEach(SimulatedMachine::advanceRound);
    simulatedClients.runRound(faultInjector.oldestBuild());
    if (clientClusterView.hasTwoShards() && random.chance(6)) {
      mover.advanceRandomMove();
    }
    for (SimulatedShard shard : shards) {
      if (random.chance(80)) {
        shard.propose(worldMillis);
      }
      if (random.chance(85)) {
        shard.commit(random.between(0, 4), simulatedClients);
      }
      shard.advanceFollowers();
      if (!shard.hasLeader() && random.chance(30)) {
        shard.electLeader(worldMillis, simulatedClients);
      }
    }
    faultInjector.injectFaults();
  }

  private void advanceTime() {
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
    clientClusterView.advanceTo(worldMillis);
  }

  /** Brings every machine back and every replica to the end of its log, and compares them all. */
  private void recoverAndVerify() {
    simulatedClients.stop();
    faultInjector.recoverAllMachines();
    for (SimulatedShard shard : shards) {
      shard.drainLog(worldMillis, simulatedClients);
    }
    List<String> faults = new ArrayList<>();
    for (SimulatedShard shard : shards) {
      if (trace.hasFailed()) {
        return;
      }
      SimulatedReplica first = shard.replicas().getFirst();
      for (SimulatedReplica replica : shard.replicas()) {
        if (replica.view().position() != shard.agreementCheck.position()) {
          faults.add("I3: " + replica.name + " does not reach the end of the log");
        }
        shard.agreementCheck.checkEverything(replica, faults);
        shard.agreementCheck.compareAtTheEnd(first, replica, faults);
      }
    }
    DurabilityCheck.checkAcknowledged(
        simulatedClients.responses(), clientClusterView, trace, faults);
    if (!faults.isEmpty()) {
      trace.fail(faults);
    }
  }
}
