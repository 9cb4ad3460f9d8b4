/** Groups events into runs by their keys. */
@NullMarked
package io.seatkeeper.server.events.runs.keys;

import org.jspecify.annotations.NullMarked;
