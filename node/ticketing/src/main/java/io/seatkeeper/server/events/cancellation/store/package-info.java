/** Stores which events are cancelled, for all features to read. */
@NullMarked
package io.seatkeeper.server.events.cancellation.store;

import org.jspecify.annotations.NullMarked;
