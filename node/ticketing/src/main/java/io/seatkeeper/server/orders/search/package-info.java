/** Lists, searches and exports orders. */
@NullMarked
package io.seatkeeper.server.orders.search;

import org.jspecify.annotations.NullMarked;
