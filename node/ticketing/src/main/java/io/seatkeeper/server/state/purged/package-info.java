/** The orders that are retained of purged events, wherever they were purged. */
@NullMarked
package io.seatkeeper.server.state.purged;

import org.jspecify.annotations.NullMarked;
