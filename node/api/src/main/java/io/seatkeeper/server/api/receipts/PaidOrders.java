package io.seatkeeper.server.api.receipts;

import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.state.OrderLine;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.server.api.context.ApiContext;
import io.seatkeeper.server.api.context.EventArchive;
import io.seatkeeper.server.api.context.EventDirectory;
import io.seatkeeper.server.api.context.EventMetadata;
import io.seatkeeper.server.api.context.WorkspaceScope;
import io.seatkeeper.server.api.orders.OrderBodies.Line;
import io.seatkeeper.server.api.orders.OrderMapper;
import io.seatkeeper.server.api.orders.UnpaidOrderSearch;
import io.seatkeeper.server.api.receipts.ReceiptRows.Source;
import io.seatkeeper.server.auth.Credential;
import io.seatkeeper.server.ticketing.receipt.OrderRevision;
import io.seatkeeper.server.ticketing.receipt.ReceiptAmounts;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Reads the orders needed for bookkeeping, including those of deleted events. Not for event loops.
 */
public final class PaidOrders {
  private final EventArchive archive;
  private final ShardRouter shards;
  private final EventDirectory events;
  private final ReceiptService service;

  /** Tickets that cost nothing count from when they are booked. */
  private final PaidOrderHistory free;

  PaidOrders(ApiContext context, ReceiptService service) {
    this.archive = context.archive();
    this.shards = context.shards();
    this.events = context.events();
    this.service = service;
    this.free = new PaidOrderHistory(context, OrderState.CONFIRMED, OrderState.CAPTURED);
  }

  /**
   * An order with all that it ever cost.
   *
   * @param changes what its receipts are made of, the first one first
   * @param shows finds its events by their numbers
   * @param lines words its lines
   */
  public record Account(
      OrderView order,
      List<ReceiptAmounts> changes,
      IntFunction<ReceiptEventDetails> shows,
      Function<OrderLine, Line> lines) {}

  /**
   * Tells of each order that has or had tickets of an event.
   *
   * @param listener is found by the event's number
   */
  public void tellOfEvent(String key, Credential asking, IntFunction<Consumer<Account>> listener) {
    Source source = ofEvent(key, asking).getFirst();
    tell(asking.workspace(), source, _ -> true, listener.apply(source.event()));
  }

  /** Tells of each order of a workspace that has or had tickets, once. */
  public void tellOfAll(String workspace, Consumer<Account> listener) {
    for (Source source : ofAll(workspace)) {
      tell(workspace, source, order -> order.event() == source.event(), listener);
    }
  }

  private void tell(
      String workspace, Source source, Predicate<OrderView> wanted, Consumer<Account> listener) {
    Map<Boolean, List<OrderView>> byPrice =
        source
            .orders()
            .get()
            .filter(wanted.and(PaidOrders::mayHaveCounted))
            .collect(Collectors.partitioningBy(OrderView::isFree));
    ReceiptBuilder builder = service.maker(workspace, source.home());
    OrderMapper mapper = new OrderMapper(archive, source.home());
    IntFunction<ReceiptEventDetails> shows = builder::facts;
    byPrice.forEach(
        (isFree, orders) -> {
          Map<String, List<OrderRevision>> turns = (isFree ? free : service.trail()).of(orders);
          for (OrderView order : orders) {
            List<OrderRevision> its = turns.getOrDefault(order.reference(), List.of());
            if (!its.isEmpty()) {
              listener.accept(
                  new Account(
                      order,
                      builder.changes(order, its),
                      shows,
                      line -> mapper.lines(List.of(line)).getFirst()));
            }
          }
        });
  }

  private static boolean mayHaveCounted(OrderView order) {
    return order.isTaken()
        || (order.isFree() && (order.state().isBooked() || order.state() == OrderState.CANCELLED));
  }

  List<Source> ofEvent(String key, Credential asking) {
    EventMetadata living = events.known(WorkspaceScope.of(asking), key);
    Shard home = living == null ? null : living.shard();
    return archive.read(
        key,
        asking,
        (event, orders) -> {
          List<OrderView> its = orders.get().toList();
          Set<Integer> dates = new HashSet<>();
          its.stream().filter(OrderView::isTaken).forEach(order -> dates.addAll(order.events()));
          return List.of(new Source(event.event(), home, dates, its::stream));
        });
  }

  List<Source> ofAll(String workspace) {
    List<Source> all = new ArrayList<>();
    Set<Integer> listed = new HashSet<>();
    for (EventArchive.Past event : archive.of(workspace)) {
      listed.add(event.name().number());
      all.add(
          new Source(
              event.name().number(), null, Set.of(), () -> event.orders().map(archive::latest)));
    }
    for (Shard shard : shards.ofEvents()) {
      for (int event : UnpaidOrderSearch.events(shard, workspace)) {
        if (listed.add(event)) {
          all.add(
              new Source(
                  event, shard, Set.of(), () -> shard.read(view -> view.orders(event)).stream()));
        }
      }
    }
    return all;
  }
}
