/** The orders that are retained of purged events, wherever they were purged. */
@NullMarked
package io.seatkeeper.server.api.inventory.purged;

import org.jspecify.annotations.NullMarked;
