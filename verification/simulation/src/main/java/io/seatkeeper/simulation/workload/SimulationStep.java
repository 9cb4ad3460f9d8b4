package io.seatkeeper.simulation.workload;

import io.seatkeeper.core.command.Request;

/**
 * One request with the log position and the times at which it is applied.
 *
 * <p>A checkpoint with a position of 0 or less is a placeholder: the code that applies the step
 * fills in the position that many commands back and the state hash at that position. Commands about
 * archives have {@linkplain io.seatkeeper.simulation.rule.ArchiveOracle placeholders}, too.
 */
public record SimulationStep(long index, long logMillis, long wallMillis, Request request) {}
