/** Messages from the organiser to all buyers of an event. */
@NullMarked
package io.seatkeeper.server.api.shop.messages;

import org.jspecify.annotations.NullMarked;
