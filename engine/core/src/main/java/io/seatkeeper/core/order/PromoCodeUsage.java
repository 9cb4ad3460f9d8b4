package io.seatkeeper.core.order;

/**
 * The usage of a promo code in an event.
 *
 * @param code its name
 * @param orders that use it: open, confirmed or paid ones
 * @param saved how much less these orders cost because of it, in minor units
 */
public record PromoCodeUsage(String code, int orders, long saved) {}
