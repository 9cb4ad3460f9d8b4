/** Declarations of stored data: the type, owner and life cycle of each kind. */
@NullMarked
package io.seatkeeper.server.datakinds;

import org.jspecify.annotations.NullMarked;
