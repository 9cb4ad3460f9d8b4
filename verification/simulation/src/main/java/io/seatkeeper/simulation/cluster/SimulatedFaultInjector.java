package io.seatkeeper.simulation.cluster;

import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.engine.SeatEngine;
import io.seatkeeper.simulation.workload.SeededRandom;
import java.util.List;

/** Injects machine and leader faults at the configured {@link FaultRates}. */
final class SimulatedFaultInjector {
  private static final long DAY = 24L * 60 * 60 * 1000;

  private final SeededRandom random;
  private final FaultRates faultRates;
  private final SimulationTrace trace;
  private final List<SimulatedMachine> machines;
  private final List<SimulatedShard> shards;
  private final SimulatedResponseChannel responseChannel;
  private final int upgradeFrom;

  SimulatedFaultInjector(
      SeededRandom random,
      FaultRates faultRates,
      SimulationTrace trace,
      List<SimulatedMachine> machines,
      List<SimulatedShard> shards,
      SimulatedResponseChannel responseChannel) {
    this.random = random;
    this.faultRates = faultRates;
    this.trace = trace;
    this.machines = machines;
    this.shards = shards;
    this.responseChannel = responseChannel;
    this.upgradeFrom = random.between(100, 1200);
  }

  /** The feature version that every machine's build knows. */
  int oldestBuild() {
    int oldest = Integer.MAX_VALUE;
    for (SimulatedMachine machine : machines) {
      oldest = Math.min(oldest, machine.buildVersion());
    }
    return oldest;
  }

  /** Injects one round's faults. */
  void injectFaults() {
    if (isFaultDue(faultRates.election())) {
      random.oneOf(shards).deposeLeader(responseChannel);
    }
    SimulatedMachine machine = random.oneOf(machines);
    if (!machine.isUp()) {
      if (random.onceIn(40)) {
        restartMachine(machine);
      }
      return;
    }
    if (isFaultDue(faultRates.kill())) {
      kill(machine);
    } else if (isFaultDue(faultRates.pause())) {
      trace.countEvent(SimulationEvent.PAUSE);
      machine.pause(random.between(5, 150));
      deposeLeader(machine);
    } else if (isFaultDue(faultRates.jump())) {
      trace.countEvent(SimulationEvent.CLOCK_JUMP);
      long millis =
          random.chance(50) ? random.between(-120_000, 120_000) : random.between(-30, 30) * DAY;
      machine.shiftWallClock(millis);
      trace.addNote("the wall clock of " + machine + " jumped by " + millis + " ms");
    } else if (isFaultDue(faultRates.snapshot())) {
      takeAndCheckSnapshot(random.oneOf(machine.replicas));
    } else {
      upgrade(machine);
    }
  }

  private boolean isFaultDue(int onceIn) {
    return onceIn > 0 && random.onceIn(onceIn);
  }

  private void kill(SimulatedMachine machine) {
    trace.countEvent(SimulationEvent.DEATH);
    trace.addNote(machine + " died");
    machine.kill();
    deposeLeader(machine);
  }

  private void deposeLeader(SimulatedMachine machine) {
    for (SimulatedShard shard : shards) {
      if (shard.isLedBy(machine)) {
        shard.deposeLeader(responseChannel);
      }
    }
  }

  private void restartMachine(SimulatedMachine machine) {
    boolean emptyDisk = random.chance(25);
    machine.start();
    for (int shard = 0; shard < shards.size(); shard++) {
      shards.get(shard).restart(machine.replicas.get(shard), emptyDisk);
    }
    trace.addNote(machine + (emptyDisk ? " came back with an empty disk" : " came back"));
  }

  private void takeAndCheckSnapshot(SimulatedReplica replica) {
    trace.countEvent(SimulationEvent.SNAPSHOT);
    replica.takeSnapshot();
    String fault = HashCoverage.check(replica.engine(), random, trace);
    if (fault != null) {
      trace.fail(List.of(fault));
    }
  }

  /** One machine after the other gets the new build; then a leader switches the feature version. */
  private void upgrade(SimulatedMachine machine) {
    if (trace.size() < upgradeFrom || !random.onceIn(20)) {
      return;
    }
    if (machine.buildVersion() < SeatEngine.NEWEST_FEATURE_VERSION) {
      trace.countEvent(SimulationEvent.UPGRADE);
      kill(machine);
      machine.upgrade(SeatEngine.NEWEST_FEATURE_VERSION);
      restartMachine(machine);
      return;
    }
    for (SimulatedShard shard : shards) {
      SimulatedReplica front = shard.mostAdvancedReplica();
      if (front != null && front.view().featureVersion() < oldestBuild()) {
        int next = front.view().featureVersion() + 1;
        shard.receive(null, Request.unkeyed(new SwitchFeatureVersion(next)));
      }
    }
  }

  void recoverAllMachines() {
    for (SimulatedMachine machine : machines) {
      if (!machine.isUp()) {
        restartMachine(machine);
      }
      machine.pause(0);
    }
  }
}
