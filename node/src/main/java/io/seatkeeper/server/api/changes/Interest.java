package io.seatkeeper.server.api.changes;

import java.util.Set;

/**
 * The changes that somebody wants to hear of.
 *
 * @param events their keys; none for all of the workspace
 */
record Interest(String workspace, Set<String> events, ChangeTypes types) {
  boolean isIn(String ofWorkspace, String event) {
    return workspace.equals(ofWorkspace) && (events.isEmpty() || events.contains(event));
  }
}
