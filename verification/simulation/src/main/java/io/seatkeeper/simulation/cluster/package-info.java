/**
 * A single-threaded simulation of a whole cluster: replicas behind simulated logs, clients and
 * fault injection.
 */
@NullMarked
package io.seatkeeper.simulation.cluster;

import org.jspecify.annotations.NullMarked;
