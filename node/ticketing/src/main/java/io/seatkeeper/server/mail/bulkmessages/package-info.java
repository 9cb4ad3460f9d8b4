/** Messages from the organiser to all buyers of an event. */
@NullMarked
package io.seatkeeper.server.mail.bulkmessages;

import org.jspecify.annotations.NullMarked;
