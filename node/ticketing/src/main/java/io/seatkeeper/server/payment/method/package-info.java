/** The online payment methods other than cards, and their limits. */
@NullMarked
package io.seatkeeper.server.payment.method;

import org.jspecify.annotations.NullMarked;
