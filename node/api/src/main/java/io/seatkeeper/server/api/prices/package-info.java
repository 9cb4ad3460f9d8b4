/** What organisers say of prices and codes. */
@NullMarked
package io.seatkeeper.server.api.prices;

import org.jspecify.annotations.NullMarked;
