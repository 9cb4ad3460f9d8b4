/** The live state of events for all watchers: full maps, and changes as they happen. */
@NullMarked
package io.seatkeeper.server.livefeed;

import org.jspecify.annotations.NullMarked;
