/** Computes the seed of a queue's draw, which nobody can choose or foresee. */
@NullMarked
package io.seatkeeper.server.sales.waitingroom.draw;

import org.jspecify.annotations.NullMarked;
