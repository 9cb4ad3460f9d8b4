/** Runs background work on the events that have changed, or whose deadlines have passed. */
@NullMarked
package io.seatkeeper.server.state.watch;

import org.jspecify.annotations.NullMarked;
