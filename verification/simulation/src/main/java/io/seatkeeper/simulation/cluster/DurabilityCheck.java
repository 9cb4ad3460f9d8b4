package io.seatkeeper.simulation.cluster;

import io.seatkeeper.core.command.Command.BookObjects;
import io.seatkeeper.core.command.OrderCommand;
import io.seatkeeper.core.command.OrderCommand.ConfirmExpiredOrder;
import io.seatkeeper.core.command.OrderCommand.ConfirmOrder;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.outcome.ApplyResult;
import io.seatkeeper.core.outcome.Outcome.ObjectsBooked;
import io.seatkeeper.core.outcome.Outcome.OrderConfirmed;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.EventView.AreaShareView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.simulation.cluster.SimulatedClients.ReceivedResponse;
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

  static void checkAcknowledged(
      List<ReceivedResponse> responses,
      ClientClusterView clientClusterView,
      SimulationTrace trace,
      List<String> faults) {
    DurabilityCheck durabilityCheck = new DurabilityCheck(clientClusterView, trace, faults);
    Map<Object, ApplyResult> byPosition = new HashMap<>();
    for (ReceivedResponse response : responses) {
      Object at = List.of(response.shard().name, response.position());
      ApplyResult before = byPosition.putIfAbsent(at, response.result());
      if ((before != null && !before.equals(response.result()))
          || !response
              .shard()
              .agreementCheck
              .resultAt(response.position())
              .equals(response.result())) {
        faults.add("I3: a client heard " + response.result() + ", which no replica answered");
      }
      durabilityCheck.checkAcknowledged(response);
    }
  }

  private void checkAcknowledged(ReceivedResponse response) {
    if (response.result().repeated()) {
      return;
    }
    int step = response.shard().agreementCheck.stepAt(response.position());
    if (response.result().outcome() instanceof ObjectsBooked
        && response.request().command() instanceof BookObjects book) {
      for (Selection selection : book.selections()) {
        for (int i = 0; i < selection.size(); i++) {
          checkAcknowledged(selection.event(), selection.object(i), book.order(), step);
        }
      }
    } else if (response.result().outcome() instanceof OrderConfirmed
        && response.request().command() instanceof OrderCommand confirm
        && (confirm instanceof ConfirmOrder || confirm instanceof ConfirmExpiredOrder)) {
      EventView event = findEvent(confirm.event());
      OrderView order =
          event == null
              ? null
              : ClientClusterView.view(clientClusterView.ownerOf(event.group()))
                  .order(confirm.event(), confirm.order());
      for (OrderLine line : response.shard().agreementCheck.linesConfirmedAt(response.position())) {
        checkAcknowledged(line.event(), line.object(), confirm.order(), step);
      }
      if (order == null && !trace.wasReleased(confirm.event(), 0, confirm.order(), step)) {
        faults.add("I3: a client heard that " + confirm + " was done, and there is no such order");
      }
    }
  }

  private void checkAcknowledged(int number, int object, String order, int step) {
    if (!isBookedBy(number, object, order) && !trace.wasReleased(number, object, order, step)) {
      faults.add(
          "I3: a client heard that order %s has event %d object %d, and it has not"
              .formatted(order, number, object));
    }
  }

  private boolean isBookedBy(int number, int object, String order) {
    EventView event = findEvent(number);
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

  private @Nullable EventView findEvent(int number) {
    for (SimulatedShard shard : clientClusterView.shards()) {
      EventView event = ClientClusterView.view(shard).event(number);
      if (event != null && clientClusterView.ownerOf(event.group()) == shard) {
        return event;
      }
    }
    return null;
  }
}
