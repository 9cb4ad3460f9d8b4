/** When an event is on sale: its opening, presales, pauses and closing. */
@NullMarked
package io.seatkeeper.server.sales.schedule;

import org.jspecify.annotations.NullMarked;
