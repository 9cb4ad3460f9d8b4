/** Takes each payment through its steps, and finishes those that were interrupted. */
@NullMarked
package io.seatkeeper.server.payment.processing;

import org.jspecify.annotations.NullMarked;
