/**
 * The interface between Seatkeeper and a payment provider. Shops compile their own providers
 * against it.
 */
@NullMarked
package io.seatkeeper.server.payment;

import org.jspecify.annotations.NullMarked;
