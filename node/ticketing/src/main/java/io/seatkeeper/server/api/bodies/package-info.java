/** The parts of requests and responses that several features share. */
@NullMarked
package io.seatkeeper.server.api.bodies;

import org.jspecify.annotations.NullMarked;
