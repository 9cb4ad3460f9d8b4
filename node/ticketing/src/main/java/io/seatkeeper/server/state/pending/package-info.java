/** Tells features which orders must wait for an operator's decision. */
@NullMarked
package io.seatkeeper.server.state.pending;

import org.jspecify.annotations.NullMarked;
