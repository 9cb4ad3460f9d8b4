/** Takes every request through routing, authentication and the limits to its endpoint. */
@NullMarked
package io.seatkeeper.server.pipeline;

import org.jspecify.annotations.NullMarked;
