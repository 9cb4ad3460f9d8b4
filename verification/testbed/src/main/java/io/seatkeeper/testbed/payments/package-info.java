/** Measures payments through a fake Stripe with a response time and a rate limit. */
@NullMarked
package io.seatkeeper.testbed.payments;

import org.jspecify.annotations.NullMarked;
