package io.seatkeeper.server.api.setup;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.DeleteEvent;
import io.seatkeeper.core.command.GroupState;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.server.api.ask.Ground;
import io.seatkeeper.server.api.ask.KnownEvent;
import io.seatkeeper.server.api.ask.Scope;
import io.seatkeeper.server.api.ask.Sender;
import io.seatkeeper.server.api.events.EventDeleter;
import io.seatkeeper.server.api.events.EventsPart;
import io.seatkeeper.server.api.orders.OrdersPart;
import io.seatkeeper.server.api.receipts.TaxBook;
import io.seatkeeper.server.auth.WorkspaceKeys;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Turns the events of a trial into drafts of the real workspace, under the keys that they have. */
final class TrialEvents {
  private static final Duration CATCH_UP = Duration.ofSeconds(5);

  private final Ground ground;
  private final EventsPart events;
  private final OrdersPart orders;
  private final TaxBook taxes;

  TrialEvents(Ground ground, EventsPart events, OrdersPart orders, TaxBook taxes) {
    this.orders = orders;
    this.ground = ground;
    this.events = events;
    this.taxes = taxes;
  }

  /** What another node has done of the move must be known here. */
  void catchUp() {
    Sender.catchUp(ground.shards().shards(), CATCH_UP);
  }

  /** The numbers of a trial's events. */
  List<Integer> of(String trial) {
    return ground.shards().ofEvents().stream()
        .flatMap(
            shard ->
                shard
                    .read(view -> view.events(trial).stream().map(EventView::event).toList())
                    .stream())
        .distinct()
        .toList();
  }

  /** Repeats harmlessly: a deleted event still has all that the new one is made of. */
  void move(String trial, int number, String real) throws InterruptedException {
    for (Shard shard : ground.shards().ofEvents()) {
      String key = shard.read(view -> keyOf(view, number));
      if (key != null) {
        if (numberOf(shard, trial, key) == number) {
          end(ground.events().find(Scope.of(trial), key));
        }
        int draft = events.copier.remake(shard, number, real, numberOf(shard, real, key));
        taxes.hand(trial, number, real, draft);
      }
    }
  }

  private static @Nullable String keyOf(ShardView view, int number) {
    EventView event = view.event(number);
    return event == null || view.group(event.group()).state() == GroupState.MOVED
        ? null
        : event.key();
  }

  /** The workspace's event that has a key now; 0 for none. */
  private static int numberOf(Shard shard, String workspace, String key) {
    return shard.read(view -> Scope.of(workspace).number(view, key));
  }

  /** No money of a trial is real, so nobody has to return any before the event can go. */
  private void end(KnownEvent event) throws InterruptedException {
    new EventDeleter(ground.sender()).pause(event);
    for (OrderView order : unsettled(event)) {
      if (order.state() == OrderState.OPEN || order.state().isBooked()) {
        orders.operations.cancel(orders.orders.find(event, order.reference()), null);
      }
    }
    for (OrderView order : unsettled(event)) {
      orders.operations.refundAll(
          orders.orders.find(event, order.reference()),
          payment -> "trial/" + WorkspaceKeys.hash(payment).substring(0, 16),
          _ -> null);
    }
    send(event, new DeleteEvent(event.number(), true));
    events.deleted.leave(event);
  }

  private static List<OrderView> unsettled(KnownEvent event) {
    return event.shard().read(view -> view.orders(event.number())).stream()
        .filter(OrderView::isUnsettled)
        .toList();
  }

  private void send(KnownEvent event, Command command) throws InterruptedException {
    ground.sender().sendAndWait(event.shard(), event, Request.unkeyed(command));
  }
}
