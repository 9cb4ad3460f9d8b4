package io.seatkeeper.server.workspace.golive;

import io.seatkeeper.core.command.Command.DeleteEvent;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.server.accounting.taxes.TaxStore;
import io.seatkeeper.server.auth.WorkspaceKeys;
import io.seatkeeper.server.events.deletion.DeletedEventDocuments;
import io.seatkeeper.server.events.deletion.EventDeleter;
import io.seatkeeper.server.events.editing.EventCopier;
import io.seatkeeper.server.orders.OrderService;
import io.seatkeeper.server.orders.routes.OrderOperations;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.events.EventArchive;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.events.ShardReads;
import io.seatkeeper.server.state.events.WorkspaceScope;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Turns the test workspace's events into drafts in the live workspace, keeping their keys. */
public final class GoLiveEventMover {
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

  public GoLiveEventMover(
      ShardRouter shards,
      EventDirectory eventDirectory,
      EventArchive archive,
      CommandDispatcher dispatcher,
      EventCopier copier,
      DeletedEventDocuments deletedDocuments,
      OrderService orders,
      OrderOperations operations,
      TaxStore taxes) {
    this.shards = shards;
    this.eventDirectory = eventDirectory;
    this.archive = archive;
    this.dispatcher = dispatcher;
    this.copier = copier;
    this.deletedDocuments = deletedDocuments;
    this.orders = orders;
    this.operations = operations;
    this.taxes = taxes;
  }

  /** Another node may have done part of the move. */
  void catchUp() {
    ShardReads.catchUp(shards.shards(), CATCH_UP);
  }

  List<Integer> eventNumbers(String test) {
    return shards.eventShards().stream()
        .flatMap(shard ->
            shard
                .read(view ->
                    view.events(test).stream()
                        .map(event -> Map.entry(event.key(), event.event()))
                        .toList())
                .stream())
        .filter(event -> shards.hasEvent(event.getKey()))
        .map(Map.Entry::getValue)
        .distinct()
        .toList();
  }

  /** Idempotent: the deleted event retains everything that the draft is created from. */
  void move(String test, int number, String target) throws InterruptedException {
    Shard shard = shards.shardWithEvent(number);
    String key = archive.readUnpurged(shard, number, EventView::key);
    if (shard != null && key != null) {
      if (numberOf(shard, test, key) == number) {
        deleteTestEvent(eventDirectory.find(WorkspaceScope.of(test), key));
      }
      int draft = copier.recreateAsDraft(shard, number, target, numberOf(shard, target, key));
      taxes.copyTaxes(test, number, target, draft);
    }
  }

  /** Returns 0 if no event of the workspace has the key. */
  private static int numberOf(Shard shard, String workspace, String key) {
    return shard.read(view -> WorkspaceScope.of(workspace).eventNumber(view, key));
  }

  /** Test payments are not real, so refunds are only recorded before the event is deleted. */
  private void deleteTestEvent(EventMetadata event) throws InterruptedException {
    EventDeleter.pauseSale(dispatcher, event);
    for (OrderView order : unsettledOrders(event)) {
      if (order.state() == OrderState.OPEN || order.state().isBooked()) {
        operations.cancel(orders.find(event, order.reference()), null);
      }
    }
    for (OrderView order : unsettledOrders(event)) {
      operations.refundAll(
          orders.find(event, order.reference()),
          payment -> "trial/" + WorkspaceKeys.hash(payment).substring(0, 16),
          _ -> null);
    }
    dispatcher.submit(event, Request.unkeyed(new DeleteEvent(event.number(), true)));
    deletedDocuments.releaseKey(event);
  }

  private static List<OrderView> unsettledOrders(EventMetadata event) {
    return event.shard().read(view -> view.orders(event.number())).stream()
        .filter(OrderView::isUnsettled)
        .toList();
  }
}
