/** Warms up the JIT compiler before a sale, by buying from a scratch cluster (ADR 0072). */
@NullMarked
package io.seatkeeper.server.warmup;

import org.jspecify.annotations.NullMarked;
