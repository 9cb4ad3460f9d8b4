/** Buyers' personal data: search, correction, export and erasure. */
@NullMarked
package io.seatkeeper.server.ticketing.personaldata;

import org.jspecify.annotations.NullMarked;
