package io.seatkeeper.server.webhooks.changefeed;

import io.seatkeeper.server.webhooks.changefeed.ChangeBodies.WorkspaceChange;
import io.seatkeeper.server.webhooks.changefeed.ChangeFeedCursor.Position;
import org.jspecify.annotations.Nullable;

/** An ordered source of changes, from a position up to what this node has applied. */
interface ChangeSource {
  /** There is no further change for now. */
  long NEVER = Long.MAX_VALUE;

  /** Returns the time of the next change, or {@link #NEVER}. */
  long nextWallMillis();

  /** Consumes the next change; returns null if it is filtered out. */
  @Nullable WorkspaceChange takeNext();

  Position position();
}
