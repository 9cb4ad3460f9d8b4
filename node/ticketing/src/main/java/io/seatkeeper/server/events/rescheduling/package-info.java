/** Changes of an event's times or venue, and what follows them: tiers, deadlines and emails. */
@NullMarked
package io.seatkeeper.server.events.rescheduling;

import org.jspecify.annotations.NullMarked;
