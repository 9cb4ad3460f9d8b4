/** Settlements of an event or a period, for bookkeeping. */
@NullMarked
package io.seatkeeper.server.accounting.settlements;

import org.jspecify.annotations.NullMarked;
