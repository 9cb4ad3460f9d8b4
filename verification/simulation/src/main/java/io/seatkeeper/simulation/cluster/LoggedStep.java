package io.seatkeeper.simulation.cluster;

import io.seatkeeper.simulation.workload.SimulationStep;

/** A step of one shard's log. */
public record LoggedStep(String shard, SimulationStep step) {}
