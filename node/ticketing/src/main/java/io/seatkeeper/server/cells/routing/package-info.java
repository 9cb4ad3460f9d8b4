/** Forwards a request to the cell that has its event, and merges the responses of several cells. */
@NullMarked
package io.seatkeeper.server.cells.routing;

import org.jspecify.annotations.NullMarked;
