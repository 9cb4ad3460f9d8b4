package io.seatkeeper.server.api.changes;

import io.seatkeeper.server.api.changes.ChangeDocuments.WorkspaceChange;
import io.seatkeeper.server.api.changes.Cursor.Position;
import org.jspecify.annotations.Nullable;

/** Changes that have one order among themselves, from a position up to where this node is. */
interface Strand {
  /** Nothing comes any more for now. */
  long NEVER = Long.MAX_VALUE;

  /** When the next change happened; {@link #NEVER} when there is none. */
  long nextWallMillis();

  /** Goes past the next change; null when it is none of those that are wanted. */
  @Nullable WorkspaceChange take();

  /** How far it has come. */
  Position position();
}
