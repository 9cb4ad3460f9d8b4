/** Buyer and organiser endpoints for the waiting room and its draw. */
@NullMarked
package io.seatkeeper.server.api.inventory.waitingroom;

import org.jspecify.annotations.NullMarked;
