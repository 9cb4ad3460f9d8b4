/** Does the draw of a waiting room again, from what its node shows to everybody. */
@NullMarked
package io.seatkeeper.testbed.draw;

import org.jspecify.annotations.NullMarked;
