package io.seatkeeper.server.api.shop.changes;

import io.seatkeeper.server.api.shop.changes.ChangeBodies.WorkspaceChange;
import io.seatkeeper.server.api.shop.changes.ChangeFeedCursor.Position;
import org.jspecify.annotations.Nullable;

/** An ordered source of changes, from a position up to what this node has applied. */
interface ChangeSource {
  /** Nothing comes any more for now. */
  long NEVER = Long.MAX_VALUE;

  /** When the next change happened; {@link #NEVER} when there is none. */
  long nextWallMillis();

  /** Goes past the next change; null when it is none of those that are wanted. */
  @Nullable WorkspaceChange take();

  /** How far it has come. */
  Position position();
}
