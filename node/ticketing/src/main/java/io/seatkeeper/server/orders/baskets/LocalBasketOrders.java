package io.seatkeeper.server.orders.baskets;

import io.seatkeeper.core.command.OrderCommand.ShopNote;
import io.seatkeeper.core.command.OrderItem;
import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.server.cellcalls.CellCall.Empty;
import io.seatkeeper.server.cellcalls.Cells;
import io.seatkeeper.server.orders.OrderBodies.Ticket;
import io.seatkeeper.server.orders.OrderMetadataMapper;
import io.seatkeeper.server.orders.OrderOpener;
import io.seatkeeper.server.orders.OrderService;
import io.seatkeeper.server.orders.OrderService.LoadedOrder;
import io.seatkeeper.server.orders.baskets.BasketBodies.BasketTicket;
import io.seatkeeper.server.orders.baskets.BasketBodies.NewBasket;
import io.seatkeeper.server.orders.baskets.BasketMessages.Applied;
import io.seatkeeper.server.orders.baskets.BasketMessages.Change;
import io.seatkeeper.server.orders.baskets.BasketMessages.Found;
import io.seatkeeper.server.orders.baskets.BasketMessages.HeldEvent;
import io.seatkeeper.server.orders.baskets.BasketMessages.Member;
import io.seatkeeper.server.orders.baskets.BasketMessages.Opening;
import io.seatkeeper.server.orders.baskets.BasketMessages.Query;
import io.seatkeeper.server.orders.baskets.BasketMessages.Requester;
import io.seatkeeper.server.orders.routes.OrderOperations;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.events.HoldTokenState;
import io.seatkeeper.server.state.events.ShardReads;
import io.seatkeeper.server.state.events.WorkspaceScope;
import io.seatkeeper.server.state.placement.EventHomes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reads and changes the orders that baskets have in this cell. */
record LocalBasketOrders(
    ShardRouter shards,
    OrderService orders,
    OrderOperations operations,
    OrderOpener opener,
    Cells cells,
    EventHomes homes) {
  private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(2);

  /** An order, and the key of an event through which it is found. */
  private record Entry(String group, String event, String reference) {}

  private record Items(EventMetadata event, List<OrderItem> items) {}

  Found find(Query query) throws InterruptedException {
    if (query.catchUp()) {
      ShardReads.catchUp(shards.eventShards(), CATCH_UP_TIMEOUT);
    }
    Requester requester = query.requester();
    List<Member> members = new ArrayList<>();
    for (String basket : query.baskets()) {
      members.addAll(requester.call(() -> findMembers(requester, basket)));
    }
    Long token = query.token();
    return new Found(members, token == null ? List.of() : findHeld(token));
  }

  private List<HeldEvent> findHeld(long token) {
    return HoldTokenState.readAll(shards, token, null).stream()
        .flatMap(state -> state.held().stream())
        .map(hold -> new HeldEvent(cells.here(), hold.event()))
        .toList();
  }

  private Collection<Member> findMembers(Requester requester, String basket) {
    Map<String, Member> byGroup = new TreeMap<>();
    for (Shard shard : shards.eventShards()) {
      for (Entry entry : shard.read(view -> findEntries(view, requester.workspace(), basket))) {
        byGroup.computeIfAbsent(entry.group, _ -> toMember(requester, entry));
      }
    }
    return byGroup.values();
  }

  private static List<Entry> findEntries(ShardView view, String workspace, String basket) {
    List<Entry> entries = new ArrayList<>();
    for (OrderView order : view.indexes().ordersOfBasket(basket)) {
      order.events().stream()
          .flatMap(number -> Stream.ofNullable(view.event(number)))
          .filter(event -> event.workspace().equals(workspace))
          .min(Comparator.comparing(EventView::deleted).thenComparingInt(EventView::event))
          .ifPresent(
              event -> entries.add(new Entry(order.group(), event.key(), order.reference())));
    }
    return entries;
  }

  private Member toMember(Requester requester, Entry entry) {
    homes.requireNotPaused(entry.event);
    LoadedOrder loadedOrder =
        orders.find(WorkspaceScope.of(requester.workspace()), entry.event, entry.reference);
    OrderView order = loadedOrder.order();
    return new Member(
        cells.here(),
        entry.event,
        order.isFree(),
        order.state() == OrderState.OPEN,
        order.wasCaptured() && order.receipt() > 0,
        order.idempotencyId(),
        loadedOrder
            .mapper()
            .toBody(order, loadedOrder.keys(), loadedOrder.logMillis(), true, requester.origin()));
  }

  /** Rejects unknown events and labels, without opening anything. */
  Empty validate(Opening opening) {
    var _ = resolve(opening);
    return new Empty();
  }

  private Items resolve(Opening opening) {
    WorkspaceScope scope =
        new WorkspaceScope.OfKey(opening.requester().workspace(), opening.requester().mode());
    RequestKey key = opening.key().toRequestKey();
    List<BasketTicket> tickets = Objects.requireNonNullElse(opening.body().items(), List.of());
    List<OrderItem> items = new ArrayList<>();
    for (BasketTicket ticket : tickets) {
      items.addAll(
          OrderOpener.resolveItems(
              orders.events().findForChange(scope, ticket.event(), key),
              List.of(new Ticket(ticket.label(), ticket.quantity(), ticket.ticketType()))));
    }
    return new Items(orders.events().findForChange(scope, opening.event(), key), items);
  }

  Empty open(Opening opening) throws InterruptedException {
    NewBasket body = opening.body();
    Items resolvedItems = resolve(opening);
    ShopNote note =
        OrderMetadataMapper.toShopNote(
            body.reference(), body.metadata(), opening.basket(), body.source());
    OrderOpener.OrderSpec spec =
        new OrderOpener.OrderSpec(
            opening.token(), resolvedItems.items, null, null, false, false, body.payMillis(), note);
    return opening
        .requester()
        .call(() -> {
          opener.openAsOrganiser(
              resolvedItems.event,
              spec,
              opening.key().toRequestKey(),
              opening.seed().toRequestKey());
          return new Empty();
        });
  }

  Empty apply(Change change) throws InterruptedException {
    LoadedOrder order = load(change);
    return change
        .requester()
        .call(() -> {
          switch (change.action()) {
            case CONFIRM ->
                operations.confirm(order, order.order().isFree() ? "" : change.payment(), null);
            case CAPTURE -> operations.capture(order, change.payment(), 0, null);
            case ROLL_BACK -> rollBack(orders.findLatest(order.event(), change.order()));
            case CANCEL -> operations.cancel(order, null);
            case REFUND ->
                operations.refund(order, change.refund(), change.payment(), 0, keyOf(change));
          }
          return new Empty();
        });
  }

  private void rollBack(LoadedOrder loadedOrder) throws InterruptedException {
    if (loadedOrder.order().state() == OrderState.OPEN) {
      operations.fail(loadedOrder, null);
    } else if (loadedOrder.order().awaitsPayment()) {
      operations.voidPayment(loadedOrder, null);
    } else if (loadedOrder.order().state() == OrderState.CONFIRMED) {
      operations.cancel(loadedOrder, null);
    }
  }

  Applied wasApplied(Change change) {
    return new Applied(OrderOperations.wasApplied(load(change), keyOf(change)));
  }

  private LoadedOrder load(Change change) {
    return orders.find(
        WorkspaceScope.of(change.requester().workspace()), change.event(), change.order());
  }

  private static RequestKey keyOf(Change change) {
    return Objects.requireNonNull(change.key()).toRequestKey();
  }
}
