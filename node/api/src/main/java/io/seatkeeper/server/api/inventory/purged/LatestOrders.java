package io.seatkeeper.server.api.inventory.purged;

import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Brings a purged event's orders up to date: an order of several dates goes on changing until the
 * last of them is purged.
 *
 * <p>Use one instance per request. It reads each other date once.
 */
public final class LatestOrders {
  private final ShardRouter shards;
  private final int purged;
  private final Map<Integer, Map<String, OrderView>> otherDates = new HashMap<>();

  public LatestOrders(ShardRouter shards, int purged) {
    this.shards = shards;
    this.purged = purged;
  }

  public OrderView update(OrderView order) {
    OrderView latest = order;
    for (int event : order.events()) {
      if (event == purged) {
        continue;
      }
      Shard home = shards.shardWithEvent(event);
      for (Shard shard :
          Stream.concat(Stream.ofNullable(home), shards.eventShards().stream()).toList()) {
        OrderView current = shard.read(view -> view.order(event, order.reference()));
        if (current != null) {
          return current;
        }
      }
      OrderView copy = otherDates.computeIfAbsent(event, this::readPurged).get(order.reference());
      if (copy != null && copy.changedWallMillis() > latest.changedWallMillis()) {
        latest = copy;
      }
    }
    return latest;
  }

  private Map<String, OrderView> readPurged(int event) {
    return new PurgedEvents(shards)
        .find(event).stream()
            .flatMap(PurgedEvents.Stored::orders)
            .filter(order -> order.events().size() > 1)
            .collect(Collectors.toMap(OrderView::reference, order -> order));
  }
}
