/** A node's periodic tasks. */
@NullMarked
package io.seatkeeper.server.scheduling;

import org.jspecify.annotations.NullMarked;
