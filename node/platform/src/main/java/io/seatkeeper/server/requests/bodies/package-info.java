/** Buffers and decompresses the bodies of requests. */
@NullMarked
package io.seatkeeper.server.requests.bodies;

import org.jspecify.annotations.NullMarked;
