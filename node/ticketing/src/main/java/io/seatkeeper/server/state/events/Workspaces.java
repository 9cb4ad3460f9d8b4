package io.seatkeeper.server.state.events;

import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.workspace.WorkspaceView;
import org.jspecify.annotations.Nullable;

/** Looks up a workspace in a shard's state. */
public final class Workspaces {
  private Workspaces() {}

  public static @Nullable WorkspaceView findOrNull(ShardView view, String name) {
    for (WorkspaceView workspace : view.workspaces()) {
      if (workspace.workspace().equals(name)) {
        return workspace;
      }
    }
    return null;
  }

  /** For the workspace of a key or an event, which must exist. */
  public static WorkspaceView find(ShardView view, String name) {
    WorkspaceView workspace = findOrNull(view, name);
    if (workspace == null) {
      throw new IllegalStateException("no such workspace: " + name);
    }
    return workspace;
  }
}
