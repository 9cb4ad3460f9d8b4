/** Understands what people write into the cells of a table: headers, seats, prices, plans. */
@NullMarked
package io.seatkeeper.server.cells;

import org.jspecify.annotations.NullMarked;
