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

  /** The newest behaviour version that its build knows. */
  private int build;

  SimulatedMachine(int number, int build) {
    this.number = number;
    this.build = build;
  }

  boolean isUp() {
    return up;
  }

  boolean isAwake() {
    return up && pausedRounds == 0;
  }

  void pass() {
    pausedRounds = Math.max(0, pausedRounds - 1);
  }

  void pause(int rounds) {
    pausedRounds = rounds;
  }

  void jump(long millis) {
    offsetMillis += millis;
  }

  long wallMillis(long worldMillis) {
    return Math.max(1, EPOCH_MILLIS + worldMillis + offsetMillis);
  }

  static long rightWallMillis(long worldMillis) {
    return EPOCH_MILLIS + worldMillis;
  }

  int build() {
    return build;
  }

  void upgrade(int newBuild) {
    build = newBuild;
  }

  @Override
  public String toString() {
    return "machine " + number;
  }

  void kill() {
    up = false;
    pausedRounds = 0;
    replicas.forEach(SimulatedReplica::die);
  }

  void rise() {
    up = true;
  }
}
