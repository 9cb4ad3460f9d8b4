/**
 * Withholds, applies and discards the sales and changes of events that followed a restore point.
 */
@NullMarked
package io.seatkeeper.server.restore.reconciliation;

import org.jspecify.annotations.NullMarked;
