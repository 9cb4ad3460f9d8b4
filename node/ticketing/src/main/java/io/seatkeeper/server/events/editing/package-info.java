/** Creates, reads, updates and copies events. */
@NullMarked
package io.seatkeeper.server.events.editing;

import org.jspecify.annotations.NullMarked;
