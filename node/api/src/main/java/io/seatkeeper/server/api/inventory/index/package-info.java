/** The read model's tables of orders and documents, which features extend with their own. */
@NullMarked
package io.seatkeeper.server.api.inventory.index;

import org.jspecify.annotations.NullMarked;
