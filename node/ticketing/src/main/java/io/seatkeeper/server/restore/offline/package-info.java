/** Restores a backup into a new data directory. */
@NullMarked
package io.seatkeeper.server.restore.offline;

import org.jspecify.annotations.NullMarked;
