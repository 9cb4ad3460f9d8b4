/** Waiting lists, returns at face value and ticket transfers. */
@NullMarked
package io.seatkeeper.server.api.shop.resale;

import org.jspecify.annotations.NullMarked;
