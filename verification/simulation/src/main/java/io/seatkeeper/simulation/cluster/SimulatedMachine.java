package io.seatkeeper.simulation.cluster;

import java.util.ArrayList;
import java.util.List;

/** A machine with a replica of every shard and an unreliable wall clock. */
final class SimulatedMachine {
  private static final long EPOCH_MILLIS = 1_800_000_000_000L;

  final int number;
  final List<SimulatedReplica> replicas = new ArrayList<>();
  private boolean up = true;
  private int pausedRounds;
  private long offsetMillis;

  /** The newest feature version that its build knows. */
  private int buildVersion;

  SimulatedMachine(int number, int buildVersion) {
    this.number = number;
    this.buildVersion = buildVersion;
  }

  boolean isUp() {
    return up;
  }

  boolean isRunning() {
    return up && pausedRounds == 0;
  }

  void advanceRound() {
    pausedRounds = Math.max(0, pausedRounds - 1);
  }

  void pause(int rounds) {
    pausedRounds = rounds;
  }

  void shiftWallClock(long millis) {
    offsetMillis += millis;
  }

  long wallMillis(long worldMillis) {
    return Math.max(1, EPOCH_MILLIS + worldMillis + offsetMillis);
  }

  static long trueWallMillis(long worldMillis) {
    return EPOCH_MILLIS + worldMillis;
  }

  int buildVersion() {
    return buildVersion;
  }

  void upgrade(int newBuild) {
    buildVersion = newBuild;
  }

  @Override
  public String toString() {
    return "machine " + number;
  }

  void kill() {
    up = false;
    pausedRounds = 0;
    replicas.forEach(SimulatedReplica::crash);
  }

  void start() {
    up = true;
  }
}
