/** Tickets: their identifiers, signed codes, holders and PDFs. */
@NullMarked
package io.seatkeeper.server.tickets.issuing;

import org.jspecify.annotations.NullMarked;
