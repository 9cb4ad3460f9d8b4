/** Buffers the bodies of requests as they arrive. */
@NullMarked
package io.seatkeeper.server.requests.bodies;

import org.jspecify.annotations.NullMarked;
