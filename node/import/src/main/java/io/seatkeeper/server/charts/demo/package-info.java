/** The venues that the demo and the benchmarks sell. */
@NullMarked
package io.seatkeeper.server.charts.demo;

import org.jspecify.annotations.NullMarked;
