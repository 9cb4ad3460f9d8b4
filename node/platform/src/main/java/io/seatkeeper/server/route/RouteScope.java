package io.seatkeeper.server.route;

/** The narrowest part of the system that contains everything a route acts on. */
public enum RouteScope {
  /** The order in the path. */
  ORDER,
  /** The event in the path. */
  EVENT,
  /** One workspace, or events of it that the path does not name. */
  WORKSPACE,
  /** All workspaces. Once a live workspace exists, test keys cannot call such routes. */
  CLUSTER,
  /** The node that receives the request. */
  NODE;

  /** Whether a path has the parameters that identify this scope. */
  public boolean fits(String template) {
    return switch (this) {
      case ORDER -> template.contains("{event}") && template.contains("{order}");
      case EVENT -> template.contains("{event}") && !template.contains("{order}");
      case WORKSPACE, CLUSTER, NODE -> !template.contains("{event}");
    };
  }
}
