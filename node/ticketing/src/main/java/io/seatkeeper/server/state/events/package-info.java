/** Finds events and their objects, and caches their metadata. */
@NullMarked
package io.seatkeeper.server.state.events;

import org.jspecify.annotations.NullMarked;
