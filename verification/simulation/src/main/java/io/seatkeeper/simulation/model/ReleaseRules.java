package io.seatkeeper.simulation.model;

import static io.seatkeeper.simulation.model.NaiveObject.FREE;

import io.seatkeeper.core.command.Command.EndToken;
import io.seatkeeper.core.command.Command.ReleaseObjects;
import io.seatkeeper.core.command.TokenLease;
import io.seatkeeper.core.outcome.Change;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.simulation.model.SelectionRules.Pick;
import io.seatkeeper.simulation.rule.ModelRejection;
import java.util.List;

/**
 * Model rules for releasing objects: by their owner, by an authorised caller, or everything that a
 * token holds.
 */
final class ReleaseRules {
  private final NaiveShard shard;
  private final SelectionRules selectionRules;

  ReleaseRules(NaiveShard shard) {
    this.shard = shard;
    this.selectionRules = new SelectionRules(shard);
  }

  Outcome release(ReleaseObjects command) {
    selectionRules.checkShape(command.selections());
    ModelRejection.throwIf(
        command.token() != 0 && !command.order().isEmpty(),
        Rejection.MALFORMED_COMMAND,
        "token and order");
    List<Pick> picks = selectionRules.resolveSelections(command.selections(), null);
    for (Pick pick : picks) {
      checkReleasable(command, pick);
    }

    shard.beginChange();
    for (Pick pick : picks) {
      applyRelease(command, pick);
    }
    return new Outcome.ObjectsReleased(picks.size());
  }

  void applyRelease(ReleaseObjects command, Pick pick) {
    release(pick.object(), pick.quantity(), command.token(), command.order());
  }

  /** Takes an object from a token or, if that is 0, from an order. */
  void release(NaiveObject object, int quantity, long token, String order) {
    if (object.isArea()) {
      AreaRules.releasePlaces(
          object,
          quantity,
          share -> token != 0 ? share.isHold() && share.token == token : share.order.equals(order));
      pruneHolds(token);
      shard.recordChange(object, Change.Reason.RELEASED, FREE, quantity, token, order);
    } else {
      setStatus(object, FREE, Change.Reason.RELEASED);
    }
  }

  private void checkReleasable(ReleaseObjects command, Pick pick) {
    NaiveObject object = pick.object();
    String label = object.definition.label();
    if (command.token() != 0) {
      ModelRejection.throwIf(
          object.heldBy(command.token()) < pick.quantity(), Rejection.NOT_HELD_BY_TOKEN, label);
      shard.tokenRules.checkNotInOpenOrders(object, pick.quantity(), command.token());
    } else if (!command.order().isEmpty()) {
      ModelRejection.throwIf(
          object.bookedBy(command.order()) < pick.quantity(), Rejection.NOT_BOOKED_BY_ORDER, label);
      ModelRejection.throwIf(
          shard.hasOrder(pick.event(), command.order()), Rejection.OBJECT_IN_ORDER, label);
    } else {
      ModelRejection.throwIf(object.isArea(), Rejection.AREA_OWNER_NEEDED, label);
      ModelRejection.throwIf(object.status.equals(FREE), Rejection.NOTHING_TO_RELEASE, label);
      shard.tokenRules.checkInNoOrder(object);
    }
  }

  Outcome endToken(EndToken command) {
    TokenLease lease = command.lease();
    ModelRejection.throwIf(lease.token() == 0, Rejection.MALFORMED_COMMAND, "token");
    NaiveToken token = shard.knownToken(lease.token());
    if (token == null) {
      if (lease.deadlineLogMillis() > shard.now) {
        shard.beginChange();
        token =
            new NaiveToken(
                lease.token(), lease.workspace(), lease.buyer(), lease.deadlineLogMillis());
        token.ended = true;
        shard.tokens.add(token);
      }
      return new Outcome.TokenEnded(0);
    }
    ModelRejection.throwIf(
        !token.workspace.equals(lease.workspace()),
        Rejection.TOKEN_OF_ANOTHER_WORKSPACE,
        lease.workspace());
    for (OrderView openOrder : shard.openOrders(lease.token())) {
      throw ModelRejection.of(Rejection.ORDER_STILL_OPEN, openOrder.reference());
    }
    if (token.ended) {
      return new Outcome.TokenEnded(0);
    }

    shard.beginChange();
    token.ended = true;
    return new Outcome.TokenEnded(freeEverythingHeld(token, Change.Reason.RELEASED));
  }

  /** Releases a token's holds, oldest first, and returns the number of objects. */
  int freeEverythingHeld(NaiveToken token, Change.Reason reason) {
    List<NaiveObject> objects = List.copyOf(token.held);
    for (NaiveObject object : objects) {
      if (object.isArea()) {
        int quantity = object.heldBy(token.token);
        AreaRules.releasePlaces(
            object, quantity, share -> share.isHold() && share.token == token.token);
        shard.recordChange(object, reason, FREE, quantity, token.token, "");
      } else {
        setStatus(object, FREE, reason);
      }
    }
    token.held.clear();
    return objects.size();
  }

  /** Gives a seat, table or booth a status that has no owner, whoever has it. */
  void setStatus(NaiveObject object, String status, Change.Reason reason) {
    NaiveEvent event = object.event;
    if (!status.equals(FREE) && !event.customStatuses.contains(status)) {
      event.customStatuses.add(status);
    }
    String previous = object.status;
    long token = object.token;
    String order = object.order;
    object.status = status;
    object.token = 0;
    object.order = "";
    object.buyer = "";
    pruneHolds(token);
    shard.recordChange(object, reason, previous, 1, token, order);
  }

  private void pruneHolds(long number) {
    NaiveToken token = shard.knownToken(number);
    if (token != null) {
      token.pruneHolds();
    }
  }
}
