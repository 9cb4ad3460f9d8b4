package io.seatkeeper.server.state.purged;

import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Brings purged events' orders up to date: an order of several dates goes on changing until the
 * last of them is purged.
 *
 * <p>Use one instance per request. It reads each other date once, and keeps only the newest copy of
 * an order.
 */
public final class LatestOrders {
  private final ShardRouter shards;

  private final Set<Integer> readDates = new HashSet<>();
  private final Map<Name, OrderView> newest = new HashMap<>();

  /** A later event of a group may reuse a reference. */
  private record Name(String group, String reference, long openedWallMillis) {
    static Name of(OrderView order) {
      return new Name(order.group(), order.reference(), order.openedWallMillis());
    }
  }

  public LatestOrders(ShardRouter shards) {
    this.shards = shards;
  }

  public OrderView update(int purgedEvent, OrderView order) {

    for (int event : order.events()) {
      if (event == purgedEvent) {
        continue;
      }

      for (Shard shard : shards.shardsToSearch(event).toList()) {
        OrderView current = shard.read(view -> view.order(event, order.reference()));
        if (current != null) {
          return current;
        }
      }
      if (!readDates.contains(event)) {
        readPurged(event);
      }
    }
    return newer(order, newest.getOrDefault(Name.of(order), order));
  }

  private void readPurged(int event) {
    new PurgedEvents(shards)
        .find(event).stream()
            .flatMap(PurgedEvents.Stored::orders)
            .filter(order -> order.events().size() > 1)
            .forEach(order -> newest.merge(Name.of(order), order, LatestOrders::newer));
    readDates.add(event);
  }

  private static OrderView newer(OrderView first, OrderView other) {
    return other.changedWallMillis() > first.changedWallMillis() ? other : first;
  }
}
