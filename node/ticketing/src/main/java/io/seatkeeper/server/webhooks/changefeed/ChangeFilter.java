package io.seatkeeper.server.webhooks.changefeed;

import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.webhooks.changefeed.ChangeBodies.WorkspaceChange;
import java.util.Set;

/**
 * Selects the changes that a consumer subscribes to.
 *
 * @param events their keys; none for all of the workspace
 */
public record ChangeFilter(String workspace, Set<String> events, ChangeTypeFilter types) {
  boolean includesEvent(String ofWorkspace, String event) {
    return workspace.equals(ofWorkspace) && (events.isEmpty() || events.contains(event));
  }

  /** Whether an event can share an order with one that is followed. */
  boolean canShareOrderWith(String ofWorkspace, String event) {
    String group = EventDirectory.groupOf(event);
    return workspace.equals(ofWorkspace)
        && types.wanted().stream().anyMatch(type -> type.startsWith("order."))
        && events.stream().anyMatch(key -> EventDirectory.groupOf(key).equals(group));
  }

  public ChangeFilter withTypes(Set<String> otherTypes) {
    return new ChangeFilter(workspace, events, new ChangeTypeFilter(otherTypes));
  }

  /** An order's change names only the first of its events. */
  public boolean matches(WorkspaceChange change) {
    if (change.type().equals(ChangeTypeFilter.RESTORED)) {
      return true;
    }
    String event = change.data().event();
    return types.includes(change.type())
        && (includesEvent(workspace, event)
            || (change.type().startsWith("order.") && canShareOrderWith(workspace, event)));
  }
}
