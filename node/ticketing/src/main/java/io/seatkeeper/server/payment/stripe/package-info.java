/** Live payments through Stripe. */
@NullMarked
package io.seatkeeper.server.payment.stripe;

import org.jspecify.annotations.NullMarked;
