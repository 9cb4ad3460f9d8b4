/** The computation of a waiting room's draw, which anyone can reproduce. */
@NullMarked
package io.seatkeeper.core.waitingroom;

import org.jspecify.annotations.NullMarked;
