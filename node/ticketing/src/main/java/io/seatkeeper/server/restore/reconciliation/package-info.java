/**
 * Quarantines a restored cluster, and withholds, applies or discards what followed the restore
 * point.
 */
@NullMarked
package io.seatkeeper.server.restore.reconciliation;

import org.jspecify.annotations.NullMarked;
