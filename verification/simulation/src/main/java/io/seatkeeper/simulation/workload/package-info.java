/** Seeded workloads: venues, events and streams of conflicting commands. */
@NullMarked
package io.seatkeeper.simulation.workload;

import org.jspecify.annotations.NullMarked;
