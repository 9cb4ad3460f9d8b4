/** Reads what a restore has stored: the quarantine, and the sales after the restore point. */
@NullMarked
package io.seatkeeper.server.api.inventory.quarantine;

import org.jspecify.annotations.NullMarked;
