/** Messages from the organiser to all buyers of an event. */
@NullMarked
package io.seatkeeper.server.api.messages;

import org.jspecify.annotations.NullMarked;
