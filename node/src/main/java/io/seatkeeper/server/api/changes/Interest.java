package io.seatkeeper.server.api.changes;

import io.seatkeeper.server.api.ask.EventDirectory;
import io.seatkeeper.server.api.changes.ChangeDocuments.WorkspaceChange;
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

  /** Whether an event can share an order with one that is followed. */
  boolean isBeside(String ofWorkspace, String event) {
    String group = EventDirectory.groupOf(event);
    return workspace.equals(ofWorkspace)
        && types.wanted().stream().anyMatch(type -> type.startsWith("order."))
        && events.stream().anyMatch(each -> EventDirectory.groupOf(each).equals(group));
  }

  /** The same for other types. */
  Interest of(Set<String> otherTypes) {
    return new Interest(workspace, events, new ChangeTypes(otherTypes));
  }

  /** An order's change names only the first of its events. */
  boolean wants(WorkspaceChange change) {
    String event = change.data().event();
    return types.has(change.type())
        && (isIn(workspace, event)
            || (change.type().startsWith("order.") && isBeside(workspace, event)));
  }
}
