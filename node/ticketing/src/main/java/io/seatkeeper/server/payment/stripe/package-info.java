/** Live money by way of Stripe. */
@NullMarked
package io.seatkeeper.server.payment.stripe;

import org.jspecify.annotations.NullMarked;
