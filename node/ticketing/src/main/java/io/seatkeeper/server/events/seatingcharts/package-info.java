/** Uploads, drafts and versions of seating charts, and the capacities that events give them. */
@NullMarked
package io.seatkeeper.server.events.seatingcharts;

import org.jspecify.annotations.NullMarked;
