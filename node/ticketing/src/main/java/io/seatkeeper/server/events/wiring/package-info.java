/** Wires the routes for events as a whole. */
@NullMarked
package io.seatkeeper.server.events.wiring;

import org.jspecify.annotations.NullMarked;
