package io.seatkeeper.simulation.model;

import io.seatkeeper.core.command.OrderCommand.OpenOrder;
import io.seatkeeper.core.command.OrderCommand.StartPurchase;
import io.seatkeeper.core.command.OrderItem;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.simulation.model.SelectionRules.Pick;
import io.seatkeeper.simulation.rule.ModelRejection;
import java.util.ArrayList;
import java.util.List;

/** A purchase is a hold and then an order. Unlike the engine, the model undoes a rejected one. */
record PurchaseRules(NaiveShard shard, HoldRules holdRules, OpenOrderRules openRules) {

  Outcome start(StartPurchase command) {
    OpenOrder open = command.open();
    ModelRejection.throwIf(
        command.hold().lease().token() != open.token(), Rejection.MALFORMED_COMMAND, "token");
    Outcome repeated = openRules.repeatedOutcome(open, List.of());
    if (repeated != null) {
      return repeated;
    }
    List<Runnable> undo = new ArrayList<>();
    try {
      List<OrderItem> held = new ArrayList<>();
      for (Pick pick : holdRules.holdUndoably(command.hold(), undo)) {
        held.add(
            new OrderItem(
                pick.object().event.number, pick.index(), pick.quantity(), command.ticketType()));
      }
      return openRules.openNew(open, open.items().isEmpty() ? held : open.items());
    } catch (ModelRejection rejected) {
      undo.reversed().forEach(Runnable::run);
      throw rejected;
    }
  }
}
