/**
 * A rehearsal: a sale on a real cluster of processes while faults befall it that were drawn from a
 * seed, and what came of it.
 */
@NullMarked
package io.seatkeeper.testbed.rehearsal;

import org.jspecify.annotations.NullMarked;
