/** Tickets: their identifiers, signed codes, holders and PDFs. */
@NullMarked
package io.seatkeeper.server.tickets;

import org.jspecify.annotations.NullMarked;
