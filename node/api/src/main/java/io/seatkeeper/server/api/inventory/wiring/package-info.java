/** The base class of features, and the dependencies that they share. */
@NullMarked
package io.seatkeeper.server.api.inventory.wiring;

import org.jspecify.annotations.NullMarked;
