/**
 * Seatkeeper beside what people would build instead: the same work for PostgreSQL, Redis and a bare
 * HTTP handler, in turn.
 */
@NullMarked
package io.seatkeeper.testbed.comparison;

import org.jspecify.annotations.NullMarked;
