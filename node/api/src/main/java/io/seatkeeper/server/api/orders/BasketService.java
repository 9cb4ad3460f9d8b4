package io.seatkeeper.server.api.orders;

import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.server.api.context.CommandDispatcher;
import io.seatkeeper.server.api.context.WorkspaceScope;
import io.seatkeeper.server.api.orders.OrderService.Found;
import io.seatkeeper.server.auth.OrderKeys;
import java.time.Duration;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Manages baskets: orders in several logs that are booked together or not at all. A basket is
 * stored only as a name in its orders, and each step follows from their states, so a retry on any
 * node completes what a failed node started.
 */
final class BasketService {
  private static final Pattern NAME = Pattern.compile("bsk_[0-9a-f]{32}");
  private static final Duration CATCH_UP = Duration.ofSeconds(2);

  private final ShardRouter shards;
  private final OrderService orderService;

  BasketService(ShardRouter shards, OrderService orderService) {
    this.shards = shards;
    this.orderService = orderService;
  }

  /** An event through which the orders of its group are found. */
  private record Through(int number, String key, String group) {}

  /** The name of the basket that a request opens. */
  static String name(RequestKey asked) {
    HexFormat hex = HexFormat.of();
    return "bsk_" + hex.toHexDigits(asked.identityHigh()) + hex.toHexDigits(asked.identityLow());
  }

  /** What the references of a basket's orders follow from. */
  static RequestKey naming(String basket) {
    return new RequestKey(
        HexFormat.fromHexDigitsToLong(basket, 4, 20),
        HexFormat.fromHexDigitsToLong(basket, 20, 36),
        0,
        0);
  }

  /**
   * Half a basket must not pass for the whole: this node hears all that any node has said first.
   */
  void catchUp() {
    CommandDispatcher.catchUp(shards.ofEvents(), CATCH_UP);
  }

  /** The orders of a basket as this node has them; those that cost something first. */
  List<Found> orders(String workspace, String basket) {
    if (!NAME.matcher(basket).matches()) {
      return List.of();
    }
    OrderKeys keys = orderService.keysOf(shards.catalogue(), workspace);
    Map<String, Found> byGroup = new TreeMap<>();
    for (Shard shard : shards.ofEvents()) {
      for (Through event : shard.read(view -> events(view, workspace))) {
        String reference =
            byGroup.containsKey(event.group) ? null : reference(shard, event, keys, basket);
        if (reference != null) {
          byGroup.put(
              event.group, orderService.find(WorkspaceScope.of(workspace), event.key, reference));
        }
      }
    }
    return byGroup.values().stream()
        .sorted(Comparator.comparing(found -> found.order().isFree()))
        .toList();
  }

  private static List<Through> events(ShardView view, String workspace) {
    return Stream.concat(view.events(workspace).stream(), view.deletedEvents().stream())
        .filter(event -> event.workspace().equals(workspace))
        .map(event -> new Through(event.event(), event.key(), event.group()))
        .toList();
  }

  private static @Nullable String reference(
      Shard shard, Through event, OrderKeys keys, String basket) {
    List<String> references =
        IntStream.range(0, OrderOpener.MAX_ATTEMPTS)
            .mapToObj(attempt -> keys.naming(event.group, naming(basket), attempt).reference())
            .toList();
    return shard
        .read(
            view ->
                references.stream()
                    .flatMap(reference -> Stream.ofNullable(view.order(event.number, reference)))
                    .filter(order -> order.marks().note().basket().equals(basket))
                    .map(OrderView::reference)
                    .findFirst())
        .orElse(null);
  }
}
