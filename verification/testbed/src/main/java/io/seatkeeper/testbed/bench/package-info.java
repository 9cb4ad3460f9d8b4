/** Commands that benchmark a node or a cluster. */
@NullMarked
package io.seatkeeper.testbed.bench;

import org.jspecify.annotations.NullMarked;
