package io.seatkeeper.server.state.events;

import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.ChartView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.workspace.WorkspaceView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.server.problem.Problem;
import org.jspecify.annotations.Nullable;

/** Looks up a workspace or its charts in a shard's state. */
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

  /** Returns a version of a workspace's chart, or the latest for 0. Throws if it is unknown. */
  public static ChartView requireChart(Shard shard, String workspace, String chart, int version) {
    ChartView chartView = shard.read(view -> view.chart(workspace, chart, version));
    if (chartView == null) {
      throw Problem.of(Rejection.CHART_UNKNOWN, chart).toException();
    }
    return chartView;
  }
}
