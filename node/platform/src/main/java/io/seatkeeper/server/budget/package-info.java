/** Limits on concurrent work and buffered bytes. */
@NullMarked
package io.seatkeeper.server.budget;

import org.jspecify.annotations.NullMarked;
