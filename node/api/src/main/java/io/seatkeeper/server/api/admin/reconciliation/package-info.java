/** Withholds, applies and discards the sales that were made after a restore point. */
@NullMarked
package io.seatkeeper.server.api.admin.reconciliation;

import org.jspecify.annotations.NullMarked;
