/** The registry of all kinds of stored data. */
@NullMarked
package io.seatkeeper.server.api.kinds;

import org.jspecify.annotations.NullMarked;
