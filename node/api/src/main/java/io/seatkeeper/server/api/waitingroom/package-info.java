/** The waiting room and its draw, as buyers and organisers reach them. */
@NullMarked
package io.seatkeeper.server.api.waitingroom;

import org.jspecify.annotations.NullMarked;
