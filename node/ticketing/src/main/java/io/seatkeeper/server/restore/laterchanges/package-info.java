/** Finds in a backup what happened after the restore point. */
@NullMarked
package io.seatkeeper.server.restore.laterchanges;

import org.jspecify.annotations.NullMarked;
