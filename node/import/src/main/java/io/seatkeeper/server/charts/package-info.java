/** Imports and validates venue drawings, and generates the bundled arena. */
@NullMarked
package io.seatkeeper.server.charts;

import org.jspecify.annotations.NullMarked;
