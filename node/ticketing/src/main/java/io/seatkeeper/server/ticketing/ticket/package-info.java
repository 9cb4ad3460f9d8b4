/** Tickets: the barcode that scanners verify offline, and the details printed on them. */
@NullMarked
package io.seatkeeper.server.ticketing.ticket;

import org.jspecify.annotations.NullMarked;
