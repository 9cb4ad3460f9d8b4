/**
 * Rehearsals: a sale on a cluster of real processes under seeded fault injection, and its report.
 */
@NullMarked
package io.seatkeeper.testbed.rehearsal;

import org.jspecify.annotations.NullMarked;
