package io.seatkeeper.simulation.cluster;

import io.seatkeeper.simulation.cluster.SimulatedCluster.Result;
import java.util.EnumMap;
import java.util.Map;

/** Totals over many simulation runs. Thread-safe. */
public final class SimulationTotals {
  private final Map<SimulationEvent, Long> happened = new EnumMap<>(SimulationEvent.class);
  private long seeds;
  private long steps;
  private int fewestObjects = Integer.MAX_VALUE;
  private boolean failed;

  synchronized void add(Result result) {
    seeds++;
    steps += result.steps();
    fewestObjects = Math.min(fewestObjects, result.objects());
    failed |= !result.isWell();
    result
        .happened()
        .forEach(
            (simulationEvent, times) -> happened.merge(simulationEvent, (long) times, Long::sum));
  }

  /** Worlds that have ended. */
  public synchronized long seeds() {
    return seeds;
  }

  /** Commands that were applied, each counted once however many replicas applied it. */
  public synchronized long steps() {
    return steps;
  }

  /** Places that the events of any world had at first, at least. */
  public synchronized int fewestObjects() {
    return seeds == 0 ? 0 : fewestObjects;
  }

  /** How often something happened. */
  public synchronized long of(SimulationEvent simulationEvent) {
    return happened.getOrDefault(simulationEvent, 0L);
  }

  synchronized boolean hasFailed() {
    return failed;
  }
}
