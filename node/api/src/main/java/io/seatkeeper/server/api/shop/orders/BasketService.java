package io.seatkeeper.server.api.shop.orders;

import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.server.api.inventory.context.CommandDispatcher;
import io.seatkeeper.server.api.inventory.context.WorkspaceScope;
import io.seatkeeper.server.api.shop.orders.OrderService.LoadedOrder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Manages baskets: orders in several logs that are booked together or not at all. A basket is
 * stored only as a name in its orders, and each step follows from their states, so a retry on any
 * node completes what a failed node started.
 */
final class BasketService {
  private static final Pattern NAME = Pattern.compile("bsk_[0-9a-f]{32}");
  private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(2);

  private final ShardRouter shards;
  private final OrderService orderService;

  BasketService(ShardRouter shards, OrderService orderService) {
    this.shards = shards;
    this.orderService = orderService;
  }

  /** An order, and the key of an event through which it is found. */
  private record Member(String group, String event, String reference) {}

  /** The name of the basket that a request opens. */
  static String deriveName(RequestKey key) {
    HexFormat hex = HexFormat.of();
    return "bsk_" + hex.toHexDigits(key.identityHigh()) + hex.toHexDigits(key.identityLow());
  }

  /** Returns the key from which the references of a basket's orders are derived. */
  static RequestKey referenceSeed(String basket) {
    return new RequestKey(
        HexFormat.fromHexDigitsToLong(basket, 4, 20),
        HexFormat.fromHexDigitsToLong(basket, 20, 36),
        0,
        0);
  }

  /** Catches up with all shards, so that part of a basket is not mistaken for the whole. */
  void catchUp() {
    CommandDispatcher.catchUp(shards.eventShards(), CATCH_UP_TIMEOUT);
  }

  /** Returns a basket's orders from this node's state, free ones last. */
  List<LoadedOrder> findOrders(String workspace, String basket) {
    if (!NAME.matcher(basket).matches()) {
      return List.of();
    }
    Map<String, LoadedOrder> byGroup = new TreeMap<>();
    for (Shard shard : shards.eventShards()) {
      for (Member member : shard.read(view -> findMembers(view, workspace, basket))) {
        byGroup.computeIfAbsent(
            member.group,
            _ -> orderService.find(WorkspaceScope.of(workspace), member.event, member.reference));
      }
    }
    return byGroup.values().stream()
        .sorted(Comparator.comparing(found -> found.order().isFree()))
        .toList();
  }

  private static List<Member> findMembers(ShardView view, String workspace, String basket) {
    List<Member> members = new ArrayList<>();
    for (OrderView order : view.indexes().ordersOfBasket(basket)) {
      order.events().stream()
          .flatMap(number -> Stream.ofNullable(view.event(number)))
          .filter(event -> event.workspace().equals(workspace))
          .min(Comparator.comparing(EventView::deleted).thenComparingInt(EventView::event))
          .ifPresent(
              event -> members.add(new Member(order.group(), event.key(), order.reference())));
    }
    return members;
  }
}
