/** Who bought an order: said, confirmed, found and forgotten. */
@NullMarked
package io.seatkeeper.server.api.buyers;

import org.jspecify.annotations.NullMarked;
