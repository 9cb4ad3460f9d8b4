/** Orders: made, found, listed and corrected. */
@NullMarked
package io.seatkeeper.server.api.orders;

import org.jspecify.annotations.NullMarked;
