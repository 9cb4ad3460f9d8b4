/** The columns of a seat list: their keywords, their ambiguities, and what their cells mean. */
@NullMarked
package io.seatkeeper.server.charts.seatlist.columns;

import org.jspecify.annotations.NullMarked;
