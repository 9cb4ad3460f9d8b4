/** A stand-in for Stripe: its API as far as payments need it, with a state and with moods. */
@NullMarked
package io.seatkeeper.testbed.stripe;

import org.jspecify.annotations.NullMarked;
