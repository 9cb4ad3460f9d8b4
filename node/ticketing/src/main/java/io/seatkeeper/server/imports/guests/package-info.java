/** Imports of guest lists and members' codes. */
@NullMarked
package io.seatkeeper.server.imports.guests;

import org.jspecify.annotations.NullMarked;
