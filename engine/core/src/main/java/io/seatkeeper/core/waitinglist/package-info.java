/** An event's waiting list, and the rule that decides who gets the next offer. */
@NullMarked
package io.seatkeeper.core.waitinglist;

import org.jspecify.annotations.NullMarked;
