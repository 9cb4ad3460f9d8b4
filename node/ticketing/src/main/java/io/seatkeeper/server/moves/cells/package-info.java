/** Moves of placement groups between cells, and the balancing and retirement of cells. */
@NullMarked
package io.seatkeeper.server.moves.cells;

import org.jspecify.annotations.NullMarked;
