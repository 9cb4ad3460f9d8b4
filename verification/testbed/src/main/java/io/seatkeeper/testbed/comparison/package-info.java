/**
 * Benchmarks Seatkeeper against typical home-grown alternatives: PostgreSQL, Redis and a bare HTTP
 * handler run the same workload in turn.
 */
@NullMarked
package io.seatkeeper.testbed.comparison;

import org.jspecify.annotations.NullMarked;
