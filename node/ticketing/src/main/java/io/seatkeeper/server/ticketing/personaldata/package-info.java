/** What is kept about buyers: found, corrected, handed out, and forgotten. */
@NullMarked
package io.seatkeeper.server.ticketing.personaldata;

import org.jspecify.annotations.NullMarked;
