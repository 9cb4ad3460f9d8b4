/** Endpoints that create, find, list and correct orders. */
@NullMarked
package io.seatkeeper.server.api.shop.orders;

import org.jspecify.annotations.NullMarked;
