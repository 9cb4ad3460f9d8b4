/** The arithmetic of a waiting room's draw, which anybody can do again. */
@NullMarked
package io.seatkeeper.core.waitingroom;

import org.jspecify.annotations.NullMarked;
