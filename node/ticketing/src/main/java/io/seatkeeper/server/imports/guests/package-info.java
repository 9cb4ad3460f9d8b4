/** Imports guest lists. */
@NullMarked
package io.seatkeeper.server.imports.guests;

import org.jspecify.annotations.NullMarked;
