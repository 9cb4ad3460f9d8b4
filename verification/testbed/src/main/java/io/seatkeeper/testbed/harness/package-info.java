/** The parts that benchmarks share: a node launcher and CPU meters. */
@NullMarked
package io.seatkeeper.testbed.harness;

import org.jspecify.annotations.NullMarked;
