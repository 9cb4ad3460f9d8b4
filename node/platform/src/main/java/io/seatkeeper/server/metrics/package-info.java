/** The node's Prometheus metrics. */
@NullMarked
package io.seatkeeper.server.metrics;

import org.jspecify.annotations.NullMarked;
