package io.seatkeeper.server.orders.checkout;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.UpdateEvent;
import io.seatkeeper.core.command.SaleState;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.server.orders.ExternallyPaidOrders;
import io.seatkeeper.server.orders.checkout.AddressLimit.LimitedEvent;
import io.seatkeeper.server.personaldata.store.PersonalDataStore;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.events.WorkspaceScope;
import io.seatkeeper.server.state.watch.EventVisit;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Counts the orders that the checkout has not checked against a purchase limit: those of staff,
 * shops and imports, and those from before the limit. A buyer's payment then needs no search.
 */
record UncheckedOrders(
    ShardRouter shards, EventDirectory events, PersonalDataStore personalData, AddressLimit limit)
    implements CommandDispatcher.BeforeCommand {

  /**
   * Counts an order that is about to be booked. Staff keep selling without personal data. An import
   * books hundreds at once, which would compete for one address's records, so they count later.
   */
  void beforePayment(EventMetadata home, String reference) throws InterruptedException {
    OrderView order =
        home.shard()
            .read(view -> {
              OrderView orderView = view.order(home.number(), reference);
              return orderView == null
                      || orderView.state() != OrderState.OPEN
                      || ExternallyPaidOrders.includes(orderView)
                      || AddressLimit.limitedEvents(view, orderView.events()).isEmpty()
                  ? null
                  : orderView;
            });
    if (order != null && personalData.isOpen()) {
      for (LimitedEvent event : AddressLimit.limitedEvents(home, order.events())) {
        limit.countMissing(home, event, List.of(order));
      }
    }
  }

  @Override
  public @Nullable Rejected intercept(Shard shard, Command command) {
    return null;
  }

  /** The request that sets a limit ends only when the earlier orders count. */
  @Override
  public void verify(Command command) throws InterruptedException {
    if (command instanceof UpdateEvent update
        && Objects.requireNonNullElse(update.settings().purchaseLimit(), 0) > 0) {
      Shard shard = shards.shardWithEvent(update.event());
      EventMetadata event = shard == null ? null : findEvent(shard, update.event());
      if (event != null) {
        countBooked(event, event.shard().read(view -> view.orders(update.event())));
      }
    }
  }

  private @Nullable EventMetadata findEvent(Shard shard, int number) {
    record Name(String workspace, String key) {}
    Name name =
        shard.read(view -> {
          EventView event = view.event(number);
          return event == null ? null : new Name(event.workspace(), event.key());
        });
    return name == null ? null : events.findOrNull(WorkspaceScope.of(name.workspace()), name.key());
  }

  /**
   * Counts imported orders, and once all others, in case an earlier release sold them or the
   * request that set the limit was interrupted.
   */
  @Nullable Boolean visit(EventVisit visit, @Nullable Boolean counted) throws InterruptedException {
    if (visit.isArchived()
        || !visit.matches((_, event) ->
            event.settings().purchaseLimit() > 0 && event.sale().state() != SaleState.CLOSED)) {
      return null;
    }
    List<OrderView> orders =
        counted == null
            ? visit.allOrders()
            : visit.changedOrders().stream().filter(ExternallyPaidOrders::includes).toList();
    if (!orders.isEmpty()) {
      countBooked(visit.findIn(events), orders);
    }
    return true;
  }

  private void countBooked(EventMetadata event, List<OrderView> orders)
      throws InterruptedException {
    for (LimitedEvent limitedEvent : AddressLimit.limitedEvents(event, List.of(event.number()))) {
      limit.countMissing(
          event, limitedEvent, orders.stream().filter(order -> order.state().isBooked()).toList());
    }
  }
}
