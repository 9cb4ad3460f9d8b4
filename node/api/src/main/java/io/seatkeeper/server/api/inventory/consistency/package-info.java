/** Keeps features right despite replicas, cells and restores, which they need not know. */
@NullMarked
package io.seatkeeper.server.api.inventory.consistency;

import org.jspecify.annotations.NullMarked;
