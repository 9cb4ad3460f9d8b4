package io.seatkeeper.simulation.cluster;

import io.seatkeeper.simulation.cluster.SimulatedCluster.Result;
import java.util.EnumMap;
import java.util.Map;

/** Totals over many simulation runs. Thread-safe. */
public final class SimulationTotals {
  private final Map<SimulationEvent, Long> eventCounts = new EnumMap<>(SimulationEvent.class);
  private long seeds;
  private long steps;
  private int minObjects = Integer.MAX_VALUE;
  private boolean failed;

  synchronized void add(Result result) {
    seeds++;
    steps += result.steps();
    minObjects = Math.min(minObjects, result.objects());
    failed |= !result.passed();
    result
        .happened()
        .forEach((simulationEvent, times) ->
            eventCounts.merge(simulationEvent, (long) times, Long::sum));
  }

  /** Returns the number of finished runs. */
  public synchronized long seeds() {
    return seeds;
  }

  /** Commands that were applied, each counted once however many replicas applied it. */
  public synchronized long steps() {
    return steps;
  }

  /** Returns the smallest initial number of places of any run. */
  public synchronized int fewestObjects() {
    return seeds == 0 ? 0 : minObjects;
  }

  public synchronized long of(SimulationEvent simulationEvent) {
    return eventCounts.getOrDefault(simulationEvent, 0L);
  }

  synchronized boolean hasFailed() {
    return failed;
  }
}
