/**
 * A stateful fake of the parts of Stripe's API that payments need, with selectable failure modes.
 */
@NullMarked
package io.seatkeeper.testbed.stripe;

import org.jspecify.annotations.NullMarked;
