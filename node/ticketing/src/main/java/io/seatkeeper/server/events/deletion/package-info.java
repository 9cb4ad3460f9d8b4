/** Deletes events, and brings deleted events back. */
@NullMarked
package io.seatkeeper.server.events.deletion;

import org.jspecify.annotations.NullMarked;
