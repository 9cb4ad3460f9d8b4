package io.seatkeeper.server.state.placement;

import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.server.cellcalls.CellCall;
import io.seatkeeper.server.cellcalls.Cells;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.state.events.EventDirectory;
import java.util.List;

/**
 * Runs a call in an event's cell, for requests that combine events. Without cells, it runs on this
 * node.
 */
public record HomeCalls(Cells cells, EventHomes homes) {

  /** The number of an event's cell; this cell if the event is unknown. May block. */
  public int cellOf(String event) throws InterruptedException {
    return cells.directory().isDivided() ? homes.findCommon(List.of(event)) : self();
  }

  public int self() {
    return cells.directory().self();
  }

  public <Q extends Record, R extends Record> R run(int cell, CellCall<Q, R> call, Q request)
      throws InterruptedException {
    return cells.directory().isDivided()
        ? call.on(cells.numbered(cell), request)
        : call.onPrimary(request);
  }

  /** Rejects a call for an event that has left this cell. */
  public void requireNotMoved(String event) {
    String group = EventDirectory.groupOf(event);
    Integer home = cells.directory().isDivided() ? homes.findStored(group) : null;
    if (home != null && home != self()) {
      throw Problem.of(Rejection.GROUP_MOVED, group).toException();
    }
  }
}
