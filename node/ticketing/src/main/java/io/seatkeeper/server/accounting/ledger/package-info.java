/** An order's money movements, each with the receipts that it settles. */
@NullMarked
package io.seatkeeper.server.accounting.ledger;

import org.jspecify.annotations.NullMarked;
