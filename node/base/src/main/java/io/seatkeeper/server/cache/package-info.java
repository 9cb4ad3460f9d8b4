/** Bounded in-memory caches. */
@NullMarked
package io.seatkeeper.server.cache;

import org.jspecify.annotations.NullMarked;
