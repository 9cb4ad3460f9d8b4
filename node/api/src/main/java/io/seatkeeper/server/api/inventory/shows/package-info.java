/** An event's public details: its times, venue, picture and cancellation. */
@NullMarked
package io.seatkeeper.server.api.inventory.shows;

import org.jspecify.annotations.NullMarked;
