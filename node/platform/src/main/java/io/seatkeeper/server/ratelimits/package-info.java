/** Limits how many requests a client, a key or a buyer may send. */
@NullMarked
package io.seatkeeper.server.ratelimits;

import org.jspecify.annotations.NullMarked;
