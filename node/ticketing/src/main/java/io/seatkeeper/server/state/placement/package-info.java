/** Finds or chooses the place in the cluster at which an event lives, and runs calls there. */
@NullMarked
package io.seatkeeper.server.state.placement;

import org.jspecify.annotations.NullMarked;
