/** Waiting lists, returns at face value and ticket transfers. */
@NullMarked
package io.seatkeeper.server.tickets.resale;

import org.jspecify.annotations.NullMarked;
