/** The handling of a single HTTP request: routing, keys, bodies, limits and the response. */
@NullMarked
package io.seatkeeper.server.pipeline;

import org.jspecify.annotations.NullMarked;
