package io.seatkeeper.core.engine;

import io.seatkeeper.core.command.OrderCommand.TicketAction;
import io.seatkeeper.core.outcome.Change;
import io.seatkeeper.core.outcome.Change.EventChanged;
import io.seatkeeper.core.outcome.Change.EventFact;
import io.seatkeeper.core.outcome.Change.ObjectChanged;
import io.seatkeeper.core.outcome.Change.OrderChanged;
import io.seatkeeper.core.outcome.Change.Reason;
import io.seatkeeper.core.state.EventState;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.OrderView;
import java.util.ArrayList;
import java.util.List;

/** The changes of the command being applied; writing one raises its event's version. */
final class ChangeLog {
  private List<Change> changes = new ArrayList<>();
  private String caller = "";

  /** Attributes the following changes to an API key, until the next {@link #drain}. */
  void setCaller(String key) {
    caller = key;
  }

  String caller() {
    return caller;
  }

  void addObjectChange(
      EventState event,
      int object,
      Reason reason,
      int previousStatus,
      int quantity,
      long token,
      String order) {
    boolean area = event.objects().isArea(object);
    changes.add(
        new ObjectChanged(
            event.number(),
            event.nextVersion(),
            object,
            reason,
            event.statuses().name(area ? EventView.FREE : previousStatus),
            event.statuses().name(event.objects().status(object)),
            event.objects().isForSale(object),
            event.objects().isBlocked(object),
            quantity,
            area ? event.area(object).held() : 0,
            area ? event.area(object).booked() : 0,
            token,
            order,
            caller));
  }

  void addEventChange(EventState event, EventFact fact, String detail) {
    changes.add(new EventChanged(event.number(), event.nextVersion(), fact, detail, caller));
  }

  void addOrderChange(EventState event, OrderView order) {
    addOrderChange(event, order, TicketAction.NONE);
  }

  void addOrderChange(EventState event, OrderView order, TicketAction action) {
    changes.add(
        new OrderChanged(
            event.number(),
            event.nextVersion(),
            order.reference(),
            order.state(),
            order.total(),
            caller,
            action));
  }

  /** The changes so far; the list grows with further ones. */
  List<Change> pending() {
    return changes;
  }

  /** The changes since the last call. */
  List<Change> drain() {
    caller = "";
    if (changes.isEmpty()) {
      return List.of();
    }
    List<Change> batch = changes;
    changes = new ArrayList<>();
    return batch;
  }
}
