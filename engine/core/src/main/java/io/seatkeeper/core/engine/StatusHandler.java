package io.seatkeeper.core.engine;

import io.seatkeeper.core.command.Command.ChangeObjectStatus;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.outcome.Change.Reason;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Outcome.StatusChanged;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.EventState;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Sets selected objects to available or to a custom status, regardless of their owner. */
final class StatusHandler implements Handler<ChangeObjectStatus> {
  private static final Pattern CUSTOM = Pattern.compile("[A-Za-z0-9_-]{1,32}");

  private final SelectionCheck selectionCheck;
  private final OwnershipChanges transfers;

  StatusHandler(SelectionCheck selectionCheck, OwnershipChanges transfers) {
    this.selectionCheck = selectionCheck;
    this.transfers = transfers;
  }

  @Override
  public @Nullable Outcome check(ChangeObjectStatus command) {
    String status = command.status();
    Rejected rejection = selectionCheck.checkShape(command.selections());
    if (rejection == null && !isSettable(status)) {
      rejection = new Rejected(Rejection.STATUS_NOT_SETTABLE, status);
    }
    if (rejection == null) {
      rejection = selectionCheck.checkEvents(command.selections(), null);
    }
    int changeCount = 0;
    for (int i = 0; rejection == null && i < command.selections().size(); i++) {
      Selection selection = command.selections().get(i);
      EventState event = selectionCheck.checkedEvent(selection);
      for (int position = 0; rejection == null && position < selection.size(); position++) {
        int object = selection.object(position);
        rejection = checkObject(event, object, selection.quantity(position), command);
        if (rejection == null && !hasStatus(event, object, status)) {
          changeCount++;
          rejection = selectionCheck.checkNotInOrder(event, object);
          rejection =
              rejection == null && !status.equals("free")
                  ? selectionCheck.checkReturnsCovered(event, object, 1)
                  : rejection;
        }
      }
    }
    for (int i = 0; rejection == null && i < command.selections().size(); i++) {
      EventState event = selectionCheck.checkedEvent(command.selections().get(i));
      rejection = checkStatusLimit(event, status);
    }
    return rejection == null && changeCount == 0 ? new StatusChanged(0) : rejection;
  }

  @Override
  public Outcome apply(ChangeObjectStatus command) {
    int changeCount = 0;
    for (int i = 0; i < command.selections().size(); i++) {
      Selection selection = command.selections().get(i);
      EventState event = selectionCheck.checkedEvent(selection);
      for (int position = 0; position < selection.size(); position++) {
        int object = selection.object(position);
        if (!hasStatus(event, object, command.status())) {
          int code = event.statuses().intern(command.status());
          transfers.forceStatus(event, object, code, Reason.STATUS_CHANGED);
          changeCount++;
        }
      }
    }
    return new StatusChanged(changeCount);
  }

  private @Nullable Rejected checkObject(
      EventState event, int object, int quantity, ChangeObjectStatus command) {
    Rejected rejection = selectionCheck.checkObject(event, object, quantity);
    if (rejection != null) {
      return rejection;
    }
    String label = SelectionCheck.label(event, object);
    if (event.objects().isArea(object)) {
      return new Rejected(Rejection.AREA_HAS_NO_STATUS, label);
    }
    String now = event.statuses().name(event.objects().status(object));
    boolean allowed =
        command.allowedPrevious().isEmpty() || command.allowedPrevious().contains(now);
    return allowed && !command.rejectedPrevious().contains(now)
        ? null
        : new Rejected(Rejection.STATUS_NOT_ALLOWED, label);
  }

  /** Whether a status has no owner: it is {@code free}, or can be a custom one. */
  static boolean isSettable(String status) {
    return !status.equals("held") && !status.equals("booked") && CUSTOM.matcher(status).matches();
  }

  private static boolean hasStatus(EventState event, int object, String status) {
    return event.statuses().name(event.objects().status(object)).equals(status);
  }

  private static @Nullable Rejected checkStatusLimit(EventState event, String status) {
    boolean full = event.statuses().size() > EventState.MAX_STATUS;
    return full && event.statuses().numberOf(status) < 0
        ? new Rejected(Rejection.EVENT_NAMES_USED_UP, "custom statuses")
        : null;
  }
}
