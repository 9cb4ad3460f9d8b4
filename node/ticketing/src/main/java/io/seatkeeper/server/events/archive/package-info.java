/** Decides which events and documents leave memory, and when. */
@NullMarked
package io.seatkeeper.server.events.archive;

import org.jspecify.annotations.NullMarked;
