/** An event's public details, such as its title, times and venue. */
@NullMarked
package io.seatkeeper.server.events.details;

import org.jspecify.annotations.NullMarked;
