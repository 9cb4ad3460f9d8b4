package io.seatkeeper.server.restore.records;

import io.seatkeeper.server.datakinds.DocumentKind;
import io.seatkeeper.server.events.details.EventDetailsBodies.Show;
import io.seatkeeper.server.events.details.UndecidedEvents;
import io.seatkeeper.server.state.documents.DocumentStore;
import java.util.List;

/** Shows other features which events have {@link LaterEventChanges}. */
public record LaterEventChangeStore(DocumentStore<LaterEventChanges> documents)
    implements UndecidedEvents {
  @Override
  public DocumentKind<?> kind() {
    return LaterEventChanges.KIND;
  }

  @Override
  public boolean isUndecided(String workspace, String event) {
    return !documents.getResident(workspace, event).pending().isEmpty();
  }

  @Override
  public boolean isInDoubt(String workspace, String event) {
    return documents.getResident(workspace, event).leavesEventInDoubt();
  }

  @Override
  public List<Show> possibleDates(String workspace, String event, Show current) {
    LaterEventChanges changes = documents.getResident(workspace, event);
    return changes.changes().contains(EventChange.DATE)
        ? List.of(current, changes.later())
        : List.of(current);
  }
}
