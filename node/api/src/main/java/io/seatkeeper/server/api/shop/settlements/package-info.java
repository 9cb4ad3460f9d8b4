/** Settlements of an event or a period, for bookkeeping. */
@NullMarked
package io.seatkeeper.server.api.shop.settlements;

import org.jspecify.annotations.NullMarked;
