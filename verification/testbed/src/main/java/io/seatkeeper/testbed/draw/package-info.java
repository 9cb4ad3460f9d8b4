/** Verifies the draw of a waiting room by recomputing it from the node's public data. */
@NullMarked
package io.seatkeeper.testbed.draw;

import org.jspecify.annotations.NullMarked;
