/** {@code bench years}: whether a node's costs depend on how much it has sold before. */
@NullMarked
package io.seatkeeper.testbed.years;

import org.jspecify.annotations.NullMarked;
