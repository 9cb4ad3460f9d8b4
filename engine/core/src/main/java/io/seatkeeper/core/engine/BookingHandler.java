package io.seatkeeper.core.engine;

import io.seatkeeper.core.command.Caller;
import io.seatkeeper.core.command.Command.BookObjects;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.ObjectsBooked;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.EventState;
import io.seatkeeper.core.state.TokenTable;
import org.jspecify.annotations.Nullable;

/**
 * Books selected objects for an order: available ones, or those that a token holds. If the order
 * already has all of them, that is always the outcome, whatever has happened to the token.
 */
final class BookingHandler implements Handler<BookObjects> {
  private final SelectionCheck selectionCheck;
  private final LeaseCheck leaseCheck;
  private final SaleGate saleGate;
  private final TokenTable tokens;
  private final OwnershipChanges transfers;

  BookingHandler(
      SelectionCheck selectionCheck,
      LeaseCheck leaseCheck,
      SaleGate saleGate,
      TokenTable tokens,
      OwnershipChanges transfers) {
    this.selectionCheck = selectionCheck;
    this.leaseCheck = leaseCheck;
    this.saleGate = saleGate;
    this.tokens = tokens;
    this.transfers = transfers;
  }

  @Override
  public @Nullable Outcome check(BookObjects command) {
    Rejected rejected = selectionCheck.checkShape(command.selections());
    if (rejected == null
        && (command.order().isEmpty() || command.order().length() > Limits.ORDER_CHARACTERS)) {
      rejected = new Rejected(Rejection.MALFORMED_COMMAND, "order");
    }
    if (rejected == null) {
      rejected = selectionCheck.checkEvents(command.selections(), null);
    }
    if (rejected == null && isBookedAlready(command)) {
      return new ObjectsBooked(command.order(), 0);
    }
    if (rejected == null) {
      rejected = checkReference(command);
    }
    if (rejected == null && !isPaidFor(command)) {
      rejected =
          saleGate.checkOnSale(command.selections(), selectionCheck, command.access().caller());
    }
    if (rejected == null && command.token() != 0) {
      int slot = tokens.slotOf(command.token());
      if (slot == TokenTable.UNKNOWN || tokens.isEnded(slot)) {
        rejected = new Rejected(Rejection.TOKEN_EXPIRED, "");
      }
    }
    if (rejected == null && command.token() == 0) {
      rejected = checkAdmitted(command);
    }
    if (rejected == null) {
      rejected = checkObjects(command);
    }
    return rejected == null && command.token() == 0 ? checkPurchaseLimit(command) : rejected;
  }

  @Override
  public Outcome apply(BookObjects command) {
    int slot = command.token() == 0 ? TokenTable.UNKNOWN : tokens.slotOf(command.token());
    for (int at = 0; at < command.selections().size(); at++) {
      Selection selection = command.selections().get(at);
      EventState event = selectionCheck.checkedEvent(selection);
      for (int position = 0; position < selection.size(); position++) {
        int object = selection.object(position);
        int quantity = selection.quantity(position);
        if (slot == TokenTable.UNKNOWN) {
          PurchaseScope scope = saleGate.scope(event, command.access());
          transfers.bookFree(event, object, quantity, scope, command.order(), command.buyer());
        } else {
          transfers.bookHeld(event, object, quantity, slot, command.order());
        }
      }
    }
    return new ObjectsBooked(command.order(), SelectionCheck.countObjects(command.selections()));
  }

  /** The reference must not belong to a priced order, which is confirmed rather than booked. */
  private @Nullable Rejected checkReference(BookObjects command) {
    EventState event = selectionCheck.checkedEvent(command.selections().getFirst());
    return selectionCheck.isOrderReference(event, command.order())
        ? new Rejected(Rejection.ORDER_EXISTS, command.order())
        : null;
  }

  /** A buyer who books without a hold has not passed through a waiting room. */
  private @Nullable Rejected checkAdmitted(BookObjects command) {
    Rejected rejected = null;
    for (int at = 0; rejected == null && at < command.selections().size(); at++) {
      EventState event = selectionCheck.checkedEvent(command.selections().get(at));
      rejected = saleGate.checkAdmitted(event, command.access().caller(), command.token());
    }
    return rejected;
  }

  /** A shop books its buyer's holds after payment, so the sale state does not apply. */
  private static boolean isPaidFor(BookObjects command) {
    return command.token() != 0 && command.access().caller().equals(Caller.ORGANISER);
  }

  private boolean isBookedAlready(BookObjects command) {
    for (int at = 0; at < command.selections().size(); at++) {
      Selection selection = command.selections().get(at);
      EventState event = selectionCheck.checkedEvent(selection);
      for (int position = 0; position < selection.size(); position++) {
        int object = selection.object(position);
        if (!SelectionCheck.isKnownObject(event, object)
            || !isBookedBy(event, object, selection.quantity(position), command.order())) {
          return false;
        }
      }
    }
    return true;
  }

  private static boolean isBookedBy(EventState event, int object, int quantity, String order) {
    return event.objects().isArea(object)
        ? event.areaBookedBy(object, order) >= quantity
        : event.orderOf(object).equals(order);
  }

  private @Nullable Rejected checkObjects(BookObjects command) {
    for (int at = 0; at < command.selections().size(); at++) {
      Selection selection = command.selections().get(at);
      EventState event = selectionCheck.checkedEvent(selection);
      for (int position = 0; position < selection.size(); position++) {
        int object = selection.object(position);
        int quantity = selection.quantity(position);
        Rejected rejected = selectionCheck.checkObject(event, object, quantity);
        if (rejected == null) {
          rejected =
              command.token() == 0
                  ? checkFree(event, object, quantity, command)
                  : checkHeld(event, object, quantity, command.token());
        }
        if (rejected != null) {
          return rejected;
        }
      }
    }
    return null;
  }

  private @Nullable Rejected checkFree(
      EventState event, int object, int quantity, BookObjects command) {
    Rejected rejected = selectionCheck.checkForSale(event, object);
    if (rejected == null
        && event.objects().isArea(object)
        && isBookedBy(event, object, quantity, command.order())) {
      rejected = new Rejected(Rejection.OBJECT_NOT_FREE, SelectionCheck.label(event, object));
    }
    return rejected == null
        ? selectionCheck.checkBookable(
            event, object, quantity, saleGate.scope(event, command.access()))
        : rejected;
  }

  private @Nullable Rejected checkHeld(EventState event, int object, int quantity, long token) {
    Rejected rejected = selectionCheck.checkForSale(event, object);
    boolean held =
        event.objects().isArea(object)
            ? event.area(object).heldBy(token) >= quantity
            : event.tokenOf(object) == token;
    if (rejected == null && !held) {
      rejected = new Rejected(Rejection.NOT_HELD_BY_TOKEN, SelectionCheck.label(event, object));
    }
    return rejected == null
        ? selectionCheck.checkNotInOpenOrder(event, object, quantity, token)
        : rejected;
  }

  private @Nullable Rejected checkPurchaseLimit(BookObjects command) {
    Rejected rejected = null;
    for (int at = 0; rejected == null && at < command.selections().size(); at++) {
      EventState event = selectionCheck.checkedEvent(command.selections().get(at));
      long people = selectionCheck.quantityIn(command.selections(), event);
      rejected = leaseCheck.checkPurchaseLimit(event, command.buyer(), people);
    }
    return rejected;
  }
}
