/** An event's checkout settings, for all features to read. */
@NullMarked
package io.seatkeeper.server.orders.checkout.settings;

import org.jspecify.annotations.NullMarked;
