/** A process that keeps nothing: takes requests at the edge and has data nodes answer them. */
@NullMarked
package io.seatkeeper.server.gateway;

import org.jspecify.annotations.NullMarked;
