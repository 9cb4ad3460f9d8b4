/** Seeded worlds: venues, events and streams of commands that collide. */
@NullMarked
package io.seatkeeper.simulation.workload;

import org.jspecify.annotations.NullMarked;
