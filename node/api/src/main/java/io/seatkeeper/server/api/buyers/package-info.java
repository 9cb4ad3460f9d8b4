/** Buyer details of orders: submission, confirmation, search and erasure. */
@NullMarked
package io.seatkeeper.server.api.buyers;

import org.jspecify.annotations.NullMarked;
