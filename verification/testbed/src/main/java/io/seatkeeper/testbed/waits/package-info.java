/** {@code bench waits}: times what users wait for besides a purchase, small and large. */
@NullMarked
package io.seatkeeper.testbed.waits;

import org.jspecify.annotations.NullMarked;
