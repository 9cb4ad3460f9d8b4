/** SQLite databases that each node derives from its state, for lists and searches (ADR 0059). */
@NullMarked
package io.seatkeeper.server.readmodel;

import org.jspecify.annotations.NullMarked;
