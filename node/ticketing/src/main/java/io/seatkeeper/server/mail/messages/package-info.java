/** Messages from the organiser to all buyers of an event. */
@NullMarked
package io.seatkeeper.server.mail.messages;

import org.jspecify.annotations.NullMarked;
