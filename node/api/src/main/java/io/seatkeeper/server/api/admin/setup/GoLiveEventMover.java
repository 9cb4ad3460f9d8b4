package io.seatkeeper.server.api.admin.setup;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.DeleteEvent;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.server.api.admin.events.DeletedEventDocuments;
import io.seatkeeper.server.api.admin.events.EventCopier;
import io.seatkeeper.server.api.admin.events.EventDeleter;
import io.seatkeeper.server.api.inventory.context.CommandDispatcher;
import io.seatkeeper.server.api.inventory.context.EventArchive;
import io.seatkeeper.server.api.inventory.context.EventDirectory;
import io.seatkeeper.server.api.inventory.context.EventMetadata;
import io.seatkeeper.server.api.inventory.context.WorkspaceScope;
import io.seatkeeper.server.api.shop.orders.OrderOperations;
import io.seatkeeper.server.api.shop.orders.OrderService;
import io.seatkeeper.server.api.shop.receipts.TaxStore;
import io.seatkeeper.server.auth.WorkspaceKeys;
import java.time.Duration;
import java.util.List;

/** Turns the test workspace's events into drafts in the live workspace, keeping their keys. */
final class GoLiveEventMover {
  private static final Duration CATCH_UP = Duration.ofSeconds(5);

  private final ShardRouter shards;
  private final EventDirectory eventDirectory;
  private final EventArchive archive;
  private final CommandDispatcher dispatcher;
  private final EventCopier copier;
  private final DeletedEventDocuments deletedDocuments;
  private final OrderService orders;
  private final OrderOperations operations;
  private final TaxStore taxes;

  GoLiveEventMover(
      ShardRouter shards,
      EventDirectory eventDirectory,
      EventArchive archive,
      CommandDispatcher dispatcher,
      EventCopier copier,
      DeletedEventDocuments deletedDocuments,
      OrderService orders,
      OrderOperations operations,
      TaxStore taxes) {
    this.orders = orders;
    this.operations = operations;
    this.copier = copier;
    this.deletedDocuments = deletedDocuments;
    this.shards = shards;
    this.eventDirectory = eventDirectory;
    this.archive = archive;
    this.dispatcher = dispatcher;
    this.taxes = taxes;
  }

  /** What another node has done of the move must be known here. */
  void catchUp() {
    CommandDispatcher.catchUp(shards.shards(), CATCH_UP);
  }

  /** The numbers of a trial's events. */
  List<Integer> of(String trial) {
    return shards.ofEvents().stream()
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
    Shard shard = shards.having(number);
    String key = archive.living(shard, number, EventView::key);
    if (shard != null && key != null) {
      if (numberOf(shard, trial, key) == number) {
        end(eventDirectory.find(WorkspaceScope.of(trial), key));
      }
      int draft = copier.remake(shard, number, real, numberOf(shard, real, key));
      taxes.hand(trial, number, real, draft);
    }
  }

  /** The workspace's event that has a key now; 0 for none. */
  private static int numberOf(Shard shard, String workspace, String key) {
    return shard.read(view -> WorkspaceScope.of(workspace).number(view, key));
  }

  /** No money of a trial is real, so nobody has to return any before the event can go. */
  private void end(EventMetadata event) throws InterruptedException {
    new EventDeleter(dispatcher).pause(event);
    for (OrderView order : unsettled(event)) {
      if (order.state() == OrderState.OPEN || order.state().isBooked()) {
        operations.cancel(orders.find(event, order.reference()), null);
      }
    }
    for (OrderView order : unsettled(event)) {
      operations.refundAll(
          orders.find(event, order.reference()),
          payment -> "trial/" + WorkspaceKeys.hash(payment).substring(0, 16),
          _ -> null);
    }
    send(event, new DeleteEvent(event.number(), true));
    deletedDocuments.leave(event);
  }

  private static List<OrderView> unsettled(EventMetadata event) {
    return event.shard().read(view -> view.orders(event.number())).stream()
        .filter(OrderView::isUnsettled)
        .toList();
  }

  private void send(EventMetadata event, Command command) throws InterruptedException {
    dispatcher.submit(event, Request.unkeyed(command));
  }
}
