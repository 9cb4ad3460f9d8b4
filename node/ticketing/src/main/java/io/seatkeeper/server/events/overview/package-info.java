/** An event's public resources in one response. */
@NullMarked
package io.seatkeeper.server.events.overview;

import org.jspecify.annotations.NullMarked;
