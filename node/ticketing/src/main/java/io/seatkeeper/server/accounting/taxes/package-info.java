/** Tax rates, and the tax that a price includes. */
@NullMarked
package io.seatkeeper.server.accounting.taxes;

import org.jspecify.annotations.NullMarked;
