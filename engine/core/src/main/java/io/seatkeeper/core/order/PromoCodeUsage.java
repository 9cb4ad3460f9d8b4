package io.seatkeeper.core.order;

/**
 * The usage of a promo code in an event.
 *
 * @param orders the number of open, confirmed or paid orders that use it
 * @param saved their total discount, in minor units
 */
public record PromoCodeUsage(String code, int orders, long saved) {}
