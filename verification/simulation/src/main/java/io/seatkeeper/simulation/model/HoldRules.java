package io.seatkeeper.simulation.model;

import static io.seatkeeper.simulation.model.NaiveObject.FREE;
import static io.seatkeeper.simulation.model.NaiveObject.HELD;

import io.seatkeeper.core.command.Caller;
import io.seatkeeper.core.command.ChannelAccess;
import io.seatkeeper.core.command.Command.HoldBestAvailable;
import io.seatkeeper.core.command.Command.HoldCommand;
import io.seatkeeper.core.command.Command.HoldObjects;
import io.seatkeeper.core.command.OrderCommand.OpenOrder;
import io.seatkeeper.core.command.OrderCommand.StartPurchase;
import io.seatkeeper.core.command.OrderItem;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.command.TokenLease;
import io.seatkeeper.core.outcome.Change;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.simulation.model.SelectionRules.Pick;
import io.seatkeeper.simulation.rule.ModelRejection;
import java.util.ArrayList;
import java.util.List;

/** Model rules for holding named objects and best available seats. */
final class HoldRules {
  private final NaiveShard shard;
  private final SaleRules saleRules;
  private final SelectionRules selectionRules;

  HoldRules(NaiveShard shard, SaleRules saleRules) {
    this.shard = shard;
    this.saleRules = saleRules;
    this.selectionRules = new SelectionRules(shard);
  }

  private record CheckedHold(NaiveToken token, List<Pick> picks, List<Selection> selections) {}

  Outcome hold(HoldCommand command) {
    CheckedHold hold = check(command);
    shard.beginChange();
    applyHold(hold.token, hold.picks, command.access());
    return new Outcome.ObjectsHeld(hold.token.token, hold.token.deadlineLogMillis, hold.selections);
  }

  /** A purchase is a hold and then an order. Unlike the engine, the model undoes a rejected one. */
  Outcome startPurchase(StartPurchase command, OpenOrderRules openRules) {
    OpenOrder openOrder = command.open();
    ModelRejection.throwIf(
        command.hold().lease().token() != openOrder.token(), Rejection.MALFORMED_COMMAND, "token");
    Outcome repeat = openRules.repeatedOutcome(openOrder, List.of());
    if (repeat != null) {
      return repeat;
    }
    List<Runnable> undo = new ArrayList<>();
    try {
      List<OrderItem> items = new ArrayList<>();
      for (Pick pick : holdUndoably(command.hold(), undo)) {
        items.add(
            new OrderItem(
                pick.object().event.number, pick.index(), pick.quantity(), command.ticketType()));
      }
      return openRules.openNew(openOrder, openOrder.items().isEmpty() ? items : openOrder.items());
    } catch (ModelRejection e) {
      undo.reversed().forEach(Runnable::run);
      throw e;
    }
  }

  /** Holds, and adds the steps that restore the earlier state. */
  private List<Pick> holdUndoably(HoldCommand command, List<Runnable> undo) {
    CheckedHold hold = check(command);
    if (!shard.tokens.contains(hold.token)) {
      undo.add(() -> shard.tokens.remove(hold.token));
    }
    undo.add(hold.token::pruneHolds);
    for (Pick pick : hold.picks) {
      undo.add(pick.object().savepoint());
      undo.add(shard::forgetLastChange);
    }
    applyHold(hold.token, hold.picks, command.access());
    return hold.picks;
  }

  private CheckedHold check(HoldCommand command) {
    return switch (command) {
      case HoldObjects hold -> checkObjects(hold);
      case HoldBestAvailable best -> checkBestAvailable(best);
    };
  }

  private CheckedHold checkObjects(HoldObjects command) {
    TokenLease lease = command.lease();
    selectionRules.checkShape(command.selections());
    ModelRejection.throwIf(lease.token() == 0, Rejection.MALFORMED_COMMAND, "token");
    List<Pick> picks = selectionRules.resolveSelections(command.selections(), lease);
    selectionRules
        .eventsOf(command.selections())
        .forEach(event -> saleRules.checkOpen(event, command.access().caller()));
    NaiveToken token = tokenThatMayHold(lease, command.selections(), command.access().caller());
    for (Pick pick : picks) {
      NaiveObject object = pick.object();
      SelectionRules.checkOnSale(object, command.access());
      SelectionRules.checkFree(object, pick.quantity(), command.access());
    }
    checkTokenCap(token, selectionRules.eventsOf(command.selections()), picks);
    SelectionRules.checkPurchaseLimit(
        token.buyer, selectionRules.eventsOf(command.selections()), picks);
    if (command.access().caller() instanceof Caller.Buyer) {
      selectionRules
          .eventsOf(command.selections())
          .forEach(event -> OrphanSeatRules.check(event, picks, command.access()));
    }

    return new CheckedHold(token, picks, command.selections());
  }

  private CheckedHold checkBestAvailable(HoldBestAvailable command) {
    TokenLease lease = command.lease();
    ModelRejection.throwIf(lease.token() == 0, Rejection.MALFORMED_COMMAND, "token");
    ModelRejection.throwIf(
        command.count() < 1 || command.count() > 50, Rejection.MALFORMED_COMMAND, "count");
    NaiveEvent event = selectionRules.event(command.event());
    selectionRules.checkWorkspace(lease, event);
    saleRules.checkOpen(event, command.access().caller());
    NaiveBestAvailable search = new NaiveBestAvailable(event, command);
    search.checkCriteria();
    NaiveToken token =
        tokenThatMayHold(lease, List.of(Selection.of(event.number)), command.access().caller());
    List<Pick> picks = search.choose();
    checkTokenCap(token, List.of(event), picks);
    SelectionRules.checkPurchaseLimit(token.buyer, List.of(event), picks);

    return new CheckedHold(token, picks, List.of(toSelection(event, picks)));
  }

  /** Step 4: the token as the shard knows it, or as the lease states it. */
  private NaiveToken tokenThatMayHold(TokenLease lease, List<Selection> selections, Caller caller) {
    NaiveToken token = shard.knownToken(lease.token());
    if (token == null) {
      token =
          new NaiveToken(
              lease.token(), lease.workspace(), lease.buyer(), lease.deadlineLogMillis());
    }
    ModelRejection.throwIf(
        token.ended || token.deadlineLogMillis <= shard.now, Rejection.TOKEN_EXPIRED, "");
    for (NaiveEvent event : selectionRules.eventsOf(selections)) {
      ModelRejection.throwIf(
          token.deadlineLogMillis - shard.now > event.settings.maxHoldMillis(),
          Rejection.TOKEN_LEASE_TOO_LONG,
          event.key);
    }
    for (NaiveEvent event : selectionRules.eventsOf(selections)) {
      saleRules.checkAdmitted(event, caller, lease.token());
    }
    return token;
  }

  /** Step 6: people the token would hold in each event. */
  private static void checkTokenCap(NaiveToken token, List<NaiveEvent> events, List<Pick> picks) {
    for (NaiveEvent event : events) {
      int max = event.settings.objectsPerToken();
      long people =
          (long) event.quantityHeldBy(token.token) + SelectionRules.quantityOf(picks, event);
      ModelRejection.throwIf(people > max, Rejection.TOKEN_HOLDS_TOO_MUCH, max);
    }
  }

  private void applyHold(NaiveToken token, List<Pick> picks, ChannelAccess access) {
    if (!shard.tokens.contains(token)) {
      shard.tokens.add(token);
    }
    picks.forEach(pick -> holdObject(shard, token, pick.object(), pick.quantity(), access));
  }

  static void holdObject(
      NaiveShard shard, NaiveToken token, NaiveObject object, int quantity, ChannelAccess access) {
    if (object.isArea()) {
      AreaRules.takePlaces(object, access, quantity, token.token, "", token.buyer);
    } else {
      object.status = HELD;
      object.token = token.token;
      object.buyer = token.buyer;
    }
    if (!token.held.contains(object)) {
      token.held.add(object);
    }
    shard.recordChange(object, Change.Reason.HELD, FREE, quantity, token.token, "");
  }

  /** Returns the chosen places, in venue order. */
  private static Selection toSelection(NaiveEvent event, List<Pick> picks) {
    return Selection.withQuantities(
        event.number,
        picks.stream().mapToInt(Pick::index).toArray(),
        picks.stream().mapToInt(Pick::quantity).toArray());
  }
}
