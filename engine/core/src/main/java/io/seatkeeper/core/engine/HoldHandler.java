package io.seatkeeper.core.engine;

import io.seatkeeper.core.command.Caller;
import io.seatkeeper.core.command.ChannelAccess;
import io.seatkeeper.core.command.Command.HoldObjects;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.command.TokenLease;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.ObjectsHeld;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.EventState;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Holds selected objects for a token. */
final class HoldHandler implements Handler<HoldObjects> {
  private final SelectionCheck selectionCheck;
  private final LeaseCheck leaseCheck;
  private final SaleGate saleGate;
  private final OwnershipChanges transfers;

  HoldHandler(
      SelectionCheck selectionCheck,
      LeaseCheck leaseCheck,
      SaleGate saleGate,
      OwnershipChanges transfers) {
    this.selectionCheck = selectionCheck;
    this.leaseCheck = leaseCheck;
    this.saleGate = saleGate;
    this.transfers = transfers;
  }

  @Override
  public @Nullable Outcome check(HoldObjects command) {
    Rejected rejection = selectionCheck.checkShape(command.selections());
    if (rejection == null) {
      rejection = LeaseCheck.checkShape(command.lease());
    }
    if (rejection == null) {
      String workspace = leaseCheck.workspaceOf(command.lease());
      rejection = selectionCheck.checkEvents(command.selections(), workspace);
    }
    if (rejection == null) {
      rejection =
          saleGate.checkOnSale(command.selections(), selectionCheck, command.access().caller());
    }
    if (rejection == null) {
      rejection = checkToken(command.lease(), command.selections(), command.access().caller());
    }
    if (rejection == null) {
      rejection = checkObjects(command);
    }
    if (rejection == null) {
      rejection = checkLimits(command.lease(), command.selections());
    }
    return rejection == null ? checkOrphanSeats(command) : rejection;
  }

  @Override
  public Outcome apply(HoldObjects command) {
    return hold(command.lease(), command.selections(), command.access());
  }

  /** Checks that the token is alive, and that every event accepts and admits it. */
  @Nullable Rejected checkToken(TokenLease lease, List<Selection> selections, Caller caller) {
    Rejected rejection = leaseCheck.checkAlive(lease);
    for (int i = 0; rejection == null && i < selections.size(); i++) {
      rejection =
          leaseCheck.checkLeaseLength(selectionCheck.checkedEvent(selections.get(i)), lease);
    }
    for (int i = 0; rejection == null && i < selections.size(); i++) {
      EventState event = selectionCheck.checkedEvent(selections.get(i));
      rejection = saleGate.checkAdmitted(event, caller, lease.token());
    }
    return rejection == null ? leaseCheck.checkTokenCapacity(lease) : rejection;
  }

  /** Checks each event's limits per token and per buyer. */
  @Nullable Rejected checkLimits(TokenLease lease, List<Selection> selections) {
    Rejected rejection = null;
    for (int i = 0; rejection == null && i < selections.size(); i++) {
      EventState event = selectionCheck.checkedEvent(selections.get(i));
      rejection =
          leaseCheck.checkTokenLimit(event, lease, selectionCheck.quantityIn(selections, event));
    }
    for (int i = 0; rejection == null && i < selections.size(); i++) {
      EventState event = selectionCheck.checkedEvent(selections.get(i));
      rejection =
          leaseCheck.checkPurchaseLimit(event, lease, selectionCheck.quantityIn(selections, event));
    }
    return rejection;
  }

  ObjectsHeld hold(TokenLease lease, List<Selection> selections, ChannelAccess access) {
    int slot = leaseCheck.register(lease);
    for (int i = 0; i < selections.size(); i++) {
      Selection selection = selections.get(i);
      EventState event = selectionCheck.checkedEvent(selection);
      PurchaseScope scope = saleGate.scope(event, access);
      for (int position = 0; position < selection.size(); position++) {
        int object = selection.object(position);
        transfers.hold(event, object, selection.quantity(position), scope, slot);
      }
    }
    return new ObjectsHeld(lease.token(), leaseCheck.deadlineOf(lease), selections);
  }

  private @Nullable Rejected checkOrphanSeats(HoldObjects command) {
    for (int i = 0; i < command.selections().size(); i++) {
      EventState event = selectionCheck.checkedEvent(command.selections().get(i));
      if (event.settings().refusesLoneSeats()
          && command.access().caller() instanceof Caller.Buyer) {
        PurchaseScope scope = saleGate.scope(event, command.access());
        int lone = new OrphanSeats(event, scope, command.selections()).findFirst();
        if (lone != OrphanSeats.NONE) {
          return new Rejected(Rejection.SEAT_LEFT_ALONE, SelectionCheck.label(event, lone));
        }
      }
    }
    return null;
  }

  private @Nullable Rejected checkObjects(HoldObjects command) {
    for (int i = 0; i < command.selections().size(); i++) {
      Selection selection = command.selections().get(i);
      EventState event = selectionCheck.checkedEvent(selection);
      PurchaseScope scope = saleGate.scope(event, command.access());
      for (int position = 0; position < selection.size(); position++) {
        int object = selection.object(position);
        int quantity = selection.quantity(position);
        Rejected rejection = selectionCheck.checkObject(event, object, quantity);
        if (rejection == null) {
          rejection = selectionCheck.checkAvailable(event, object, quantity, scope);
        }
        if (rejection != null) {
          return rejection;
        }
      }
    }
    return null;
  }
}
