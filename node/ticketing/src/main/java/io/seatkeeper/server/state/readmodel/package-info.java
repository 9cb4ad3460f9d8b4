/** The derived SQLite databases, with which features search orders and documents. */
@NullMarked
package io.seatkeeper.server.state.readmodel;

import org.jspecify.annotations.NullMarked;
