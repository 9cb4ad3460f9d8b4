/**
 * A whole cluster in one thread: replicas behind simulated logs, clients, and everything that goes
 * wrong.
 */
@NullMarked
package io.seatkeeper.simulation.cluster;

import org.jspecify.annotations.NullMarked;
