/** The venue's color and images, as pages, emails and PDFs show them. */
@NullMarked
package io.seatkeeper.server.ticketing.appearance;

import org.jspecify.annotations.NullMarked;
