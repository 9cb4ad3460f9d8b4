/** Buyer details of orders: submission, confirmation, search and erasure. */
@NullMarked
package io.seatkeeper.server.api.shop.buyers;

import org.jspecify.annotations.NullMarked;
