/** The rules under which tickets are sold: sale schedules, prices, and presale and promo codes. */
@NullMarked
package io.seatkeeper.server.api.inventory.salesrules;

import org.jspecify.annotations.NullMarked;
