package io.seatkeeper.core.engine;

import io.seatkeeper.core.command.Caller;
import io.seatkeeper.core.command.ChannelAccess;
import io.seatkeeper.core.command.Command.HoldObjects;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.command.TokenLease;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.ObjectsHeld;
import io.seatkeeper.core.outcome.Outcome.Refused;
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
    Refused refused = selectionCheck.checkShape(command.selections());
    if (refused == null) {
      refused = LeaseCheck.checkShape(command.lease());
    }
    if (refused == null) {
      String workspace = leaseCheck.workspaceOf(command.lease());
      refused = selectionCheck.checkEvents(command.selections(), workspace);
    }
    if (refused == null) {
      refused =
          saleGate.checkOnSale(command.selections(), selectionCheck, command.access().caller());
    }
    if (refused == null) {
      refused = checkToken(command.lease(), command.selections(), command.access().caller());
    }
    if (refused == null) {
      refused = checkObjects(command);
    }
    if (refused == null) {
      refused = checkLimits(command.lease(), command.selections());
    }
    return refused == null ? checkOrphanSeats(command) : refused;
  }

  @Override
  public Outcome apply(HoldObjects command) {
    return hold(command.lease(), command.selections(), command.access());
  }

  /** Checks that the token is alive, and that every event accepts and admits it. */
  @Nullable Refused checkToken(TokenLease lease, List<Selection> selections, Caller caller) {
    Refused refused = leaseCheck.checkAlive(lease);
    for (int at = 0; refused == null && at < selections.size(); at++) {
      refused = leaseCheck.checkLeaseLength(selectionCheck.checkedEvent(selections.get(at)), lease);
    }
    for (int at = 0; refused == null && at < selections.size(); at++) {
      EventState event = selectionCheck.checkedEvent(selections.get(at));
      refused = saleGate.checkAdmitted(event, caller, lease.token());
    }
    return refused == null ? leaseCheck.checkTokenCapacity(lease) : refused;
  }

  /** Checks each event's limits per token and per buyer. */
  @Nullable Refused checkLimits(TokenLease lease, List<Selection> selections) {
    Refused refused = null;
    for (int at = 0; refused == null && at < selections.size(); at++) {
      EventState event = selectionCheck.checkedEvent(selections.get(at));
      refused =
          leaseCheck.checkTokenLimit(event, lease, selectionCheck.quantityIn(selections, event));
    }
    for (int at = 0; refused == null && at < selections.size(); at++) {
      EventState event = selectionCheck.checkedEvent(selections.get(at));
      refused =
          leaseCheck.checkPurchaseLimit(event, lease, selectionCheck.quantityIn(selections, event));
    }
    return refused;
  }

  ObjectsHeld hold(TokenLease lease, List<Selection> selections, ChannelAccess access) {
    int slot = leaseCheck.register(lease);
    for (int at = 0; at < selections.size(); at++) {
      Selection selection = selections.get(at);
      EventState event = selectionCheck.checkedEvent(selection);
      PurchaseScope scope = saleGate.scope(event, access);
      for (int position = 0; position < selection.size(); position++) {
        int object = selection.object(position);
        transfers.hold(event, object, selection.quantity(position), scope, slot);
      }
    }
    return new ObjectsHeld(lease.token(), leaseCheck.deadlineOf(lease), selections);
  }

  private @Nullable Refused checkOrphanSeats(HoldObjects command) {
    for (int at = 0; at < command.selections().size(); at++) {
      EventState event = selectionCheck.checkedEvent(command.selections().get(at));
      if (event.settings().refusesLoneSeats()
          && command.access().caller() instanceof Caller.Buyer) {
        PurchaseScope scope = saleGate.scope(event, command.access());
        int lone = new OrphanSeats(event, scope, command.selections()).findFirst();
        if (lone != OrphanSeats.NONE) {
          return new Refused(Rejection.SEAT_LEFT_ALONE, SelectionCheck.label(event, lone));
        }
      }
    }
    return null;
  }

  private @Nullable Refused checkObjects(HoldObjects command) {
    for (int at = 0; at < command.selections().size(); at++) {
      Selection selection = command.selections().get(at);
      EventState event = selectionCheck.checkedEvent(selection);
      PurchaseScope scope = saleGate.scope(event, command.access());
      for (int position = 0; position < selection.size(); position++) {
        int object = selection.object(position);
        int quantity = selection.quantity(position);
        Refused refused = selectionCheck.checkObject(event, object, quantity);
        if (refused == null) {
          refused = selectionCheck.checkAvailable(event, object, quantity, scope);
        }
        if (refused != null) {
          return refused;
        }
      }
    }
    return null;
  }
}
