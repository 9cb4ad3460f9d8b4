package io.seatkeeper.core.engine;

import io.seatkeeper.core.command.Command.ReleaseObjects;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.outcome.Change.Reason;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.ObjectsReleased;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.EventState;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.TokenTable;
import org.jspecify.annotations.Nullable;

/** Releases selected objects from a token, an order, or any owner. */
final class ReleaseHandler implements Handler<ReleaseObjects> {
  private final SelectionCheck selectionCheck;
  private final TokenTable tokens;
  private final OwnershipChanges transfers;

  ReleaseHandler(SelectionCheck selectionCheck, TokenTable tokens, OwnershipChanges transfers) {
    this.selectionCheck = selectionCheck;
    this.tokens = tokens;
    this.transfers = transfers;
  }

  @Override
  public @Nullable Outcome check(ReleaseObjects command) {
    Rejected rejection = selectionCheck.checkShape(command.selections());
    if (rejection == null && command.token() != 0 && !command.order().isEmpty()) {
      rejection = new Rejected(Rejection.MALFORMED_COMMAND, "token and order");
    }
    if (rejection == null) {
      rejection = selectionCheck.checkEvents(command.selections(), null);
    }
    for (int i = 0; rejection == null && i < command.selections().size(); i++) {
      Selection selection = command.selections().get(i);
      EventState event = selectionCheck.checkedEvent(selection);
      for (int position = 0; rejection == null && position < selection.size(); position++) {
        int object = selection.object(position);
        int quantity = selection.quantity(position);
        rejection = selectionCheck.checkObject(event, object, quantity);
        if (rejection == null) {
          rejection = checkOwner(event, object, quantity, command);
        }
        if (rejection == null) {
          rejection = checkNotInOrder(event, object, quantity, command);
        }
      }
    }
    return rejection;
  }

  @Override
  public Outcome apply(ReleaseObjects command) {
    for (int i = 0; i < command.selections().size(); i++) {
      Selection selection = command.selections().get(i);
      EventState event = selectionCheck.checkedEvent(selection);
      for (int position = 0; position < selection.size(); position++) {
        int object = selection.object(position);
        int quantity = selection.quantity(position);
        if (command.token() != 0) {
          transfers.releaseHeld(
              event, object, quantity, tokens.slotOf(command.token()), Reason.RELEASED);
        } else if (!command.order().isEmpty()) {
          transfers.releaseBooked(event, object, quantity, command.order());
        } else {
          transfers.forceStatus(event, object, EventView.FREE, Reason.RELEASED);
        }
      }
    }
    return new ObjectsReleased(SelectionCheck.countObjects(command.selections()));
  }

  private @Nullable Rejected checkNotInOrder(
      EventState event, int object, int quantity, ReleaseObjects command) {
    if (command.token() != 0) {
      return selectionCheck.checkNotInOpenOrder(event, object, quantity, command.token());
    }
    if (command.order().isEmpty()) {
      return selectionCheck.checkNotInOrder(event, object);
    }
    return selectionCheck.isOrderReference(event, command.order())
        ? new Rejected(Rejection.OBJECT_IN_ORDER, SelectionCheck.label(event, object))
        : null;
  }

  private static @Nullable Rejected checkOwner(
      EventState event, int object, int quantity, ReleaseObjects command) {
    boolean area = event.objects().isArea(object);
    Rejection rejection = null;
    if (command.token() != 0) {
      boolean held =
          area
              ? event.area(object).heldBy(command.token()) >= quantity
              : event.tokenOf(object) == command.token();
      rejection = held ? null : Rejection.NOT_HELD_BY_TOKEN;
    } else if (!command.order().isEmpty()) {
      boolean booked =
          area
              ? event.areaBookedBy(object, command.order()) >= quantity
              : event.orderOf(object).equals(command.order());
      rejection = booked ? null : Rejection.NOT_BOOKED_BY_ORDER;
    } else if (area) {
      rejection = Rejection.AREA_OWNER_NEEDED;
    } else if (event.objects().status(object) == EventView.FREE) {
      rejection = Rejection.NOTHING_TO_RELEASE;
    }
    return rejection == null ? null : new Rejected(rejection, SelectionCheck.label(event, object));
  }
}
