package io.seatkeeper.server.payment.processing;

import io.seatkeeper.core.outcome.Change;
import io.seatkeeper.core.outcome.Change.EventChanged;
import io.seatkeeper.core.outcome.Change.EventFact;
import io.seatkeeper.core.outcome.Change.OrderChanged;
import io.seatkeeper.replication.ChangeListener;
import io.seatkeeper.replication.Shard;
import java.util.List;

/**
 * Tracks one shard's orders while this node leads it: reads them all on becoming leader, then
 * receives each change.
 */
abstract class LeaderOrderTracker implements ChangeListener, AutoCloseable {
  final Shard shard;

  private final Shard.Subscription subscription;
  private volatile boolean leading;
  private volatile boolean reloadNeeded;

  LeaderOrderTracker(Shard shard) {
    this.shard = shard;
    // Nothing is heard before the first refresh.
    this.subscription = shard.subscribe(this);
  }

  /** Called on the log's thread when an order that is not free has changed. */
  abstract void onOrderChanged(OrderChanged order);

  /** Loads all orders to track. */
  abstract void loadOrders();

  /** Drops all orders, because another node leads the shard. */
  abstract void clear();

  @Override
  public final void onEntry(long index, long logMillis, long wallMillis, List<Change> changes) {
    if (!leading) {
      return;
    }
    for (Change change : changes) {
      if (change instanceof OrderChanged order && order.total() > 0) {
        onOrderChanged(order);
      } else if (change instanceof EventChanged event && requiresReload(event.fact())) {
        reloadNeeded = true;
      }
    }
  }

  /** A deleted event may have been the one under which an order of several events was tracked. */
  private static boolean requiresReload(EventFact fact) {
    return fact == EventFact.MOVED_HERE || fact == EventFact.DELETED || fact == EventFact.FORGOTTEN;
  }

  @Override
  public final void onReplaced(long index) {
    reloadNeeded = true;
  }

  /** Loads the orders when this node becomes leader, and drops them when it steps down. */
  void refresh() {
    if (!shard.status().leader()) {
      leading = false;
      clear();
      return;
    }
    if (!leading) {
      leading = true;
      reloadNeeded = true;
    }
    if (reloadNeeded) {
      reloadNeeded = false;
      try {
        loadOrders();
      } catch (RuntimeException e) {
        reloadNeeded = true;
        throw e;
      }
    }
  }

  @Override
  public final void close() {
    subscription.close();
  }
}
