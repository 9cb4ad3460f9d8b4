/** Payment by bank transfer or at the counter. */
@NullMarked
package io.seatkeeper.server.payment.paylater;

import org.jspecify.annotations.NullMarked;
