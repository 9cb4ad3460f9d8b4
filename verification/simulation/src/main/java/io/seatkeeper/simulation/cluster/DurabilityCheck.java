package io.seatkeeper.simulation.cluster;

import io.seatkeeper.core.command.Command.BookObjects;
import io.seatkeeper.core.command.OrderCommand.ConfirmOrder;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.outcome.ApplyResult;
import io.seatkeeper.core.outcome.Outcome.ObjectsBooked;
import io.seatkeeper.core.outcome.Outcome.OrderConfirmed;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.EventView.AreaShareView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.simulation.cluster.SimulatedClients.Told;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Compares acknowledged bookings with every replica's state at the end of a run. Each booking must
 * be present unless a later command released it.
 */
final class DurabilityCheck {
  private final ClientClusterView clientClusterView;
  private final SimulationTrace trace;
  private final List<String> faults;

  private DurabilityCheck(
      ClientClusterView clientClusterView, SimulationTrace trace, List<String> faults) {
    this.clientClusterView = clientClusterView;
    this.trace = trace;
    this.faults = faults;
  }

  static void compare(
      List<Told> told,
      ClientClusterView clientClusterView,
      SimulationTrace trace,
      List<String> faults) {
    DurabilityCheck durabilityCheck = new DurabilityCheck(clientClusterView, trace, faults);
    Map<Object, ApplyResult> byPosition = new HashMap<>();
    for (Told one : told) {
      Object at = List.of(one.shard().name, one.position());
      ApplyResult before = byPosition.putIfAbsent(at, one.answer());
      if ((before != null && !before.equals(one.answer()))
          || !one.shard().witness.answerAt(one.position()).equals(one.answer())) {
        faults.add("I3: a client heard " + one.answer() + ", which no replica answered");
      }
      durabilityCheck.compare(one);
    }
  }

  private void compare(Told told) {
    if (told.answer().repeated()) {
      return;
    }
    int step = told.shard().witness.stepAt(told.position());
    if (told.answer().outcome() instanceof ObjectsBooked
        && told.request().command() instanceof BookObjects book) {
      for (Selection selection : book.selections()) {
        for (int at = 0; at < selection.size(); at++) {
          compare(selection.event(), selection.object(at), book.order(), step);
        }
      }
    } else if (told.answer().outcome() instanceof OrderConfirmed
        && told.request().command() instanceof ConfirmOrder confirm) {
      EventView event = event(confirm.event());
      OrderView order =
          event == null
              ? null
              : ClientClusterView.view(clientClusterView.ownerOf(event.group()))
                  .order(confirm.event(), confirm.order());
      for (OrderLine line : told.shard().witness.linesConfirmedAt(told.position())) {
        compare(line.event(), line.object(), confirm.order(), step);
      }
      if (order == null && !trace.wasGivenUp(confirm.event(), 0, confirm.order(), step)) {
        faults.add("I3: a client heard that " + confirm + " was done, and there is no such order");
      }
    }
  }

  private void compare(int number, int object, String order, int step) {
    if (!has(number, object, order) && !trace.wasGivenUp(number, object, order, step)) {
      faults.add(
          "I3: a client heard that order %s has event %d object %d, and it has not"
              .formatted(order, number, object));
    }
  }

  private boolean has(int number, int object, String order) {
    EventView event = event(number);
    if (event == null) {
      return false;
    }
    if (event.order(object).equals(order)) {
      return true;
    }
    for (AreaShareView share :
        event.venue().areaOf(object) < 0 ? List.<AreaShareView>of() : event.areaShares(object)) {
      if (share.order().equals(order)) {
        return true;
      }
    }
    return false;
  }

  private @Nullable EventView event(int number) {
    for (SimulatedShard shard : clientClusterView.shards()) {
      EventView event = ClientClusterView.view(shard).event(number);
      if (event != null && clientClusterView.ownerOf(event.group()) == shard) {
        return event;
      }
    }
    return null;
  }
}
