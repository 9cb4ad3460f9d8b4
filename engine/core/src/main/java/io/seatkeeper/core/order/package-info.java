/** The immutable parts of an order, and the uses of promo codes. */
@NullMarked
package io.seatkeeper.core.order;

import org.jspecify.annotations.NullMarked;
