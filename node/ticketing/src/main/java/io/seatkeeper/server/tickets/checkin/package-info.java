/** Check-in at the entrance: scanner codes, lists of valid tickets, and scans. */
@NullMarked
package io.seatkeeper.server.tickets.checkin;

import org.jspecify.annotations.NullMarked;
