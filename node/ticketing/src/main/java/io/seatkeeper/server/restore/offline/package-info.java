/** Restores a backup into a new data directory, and finds what happened after the restore point. */
@NullMarked
package io.seatkeeper.server.restore.offline;

import org.jspecify.annotations.NullMarked;
