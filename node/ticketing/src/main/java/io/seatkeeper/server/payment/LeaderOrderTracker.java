package io.seatkeeper.server.payment;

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
  private volatile boolean unread;

  LeaderOrderTracker(Shard shard) {
    this.shard = shard;
    // Nothing is heard before the first refresh.
    this.subscription = shard.subscribe(this);
  }

  /** An order that costs something has changed. Called on the log's thread. */
  abstract void heard(OrderChanged order);

  /** Reads all that there is to follow. */
  abstract void readAll();

  /** Another node leads the shard. */
  abstract void forgetAll();

  @Override
  public final void onEntry(long index, long logMillis, long wallMillis, List<Change> changes) {
    if (!leading) {
      return;
    }
    for (Change change : changes) {
      if (change instanceof OrderChanged order && order.total() > 0) {
        heard(order);
      } else if (change instanceof EventChanged event && bringsOrders(event.fact())) {
        unread = true;
      }
    }
  }

  /** What is gone may have been the event by which orders of others are known here. */
  private static boolean bringsOrders(EventFact fact) {
    return fact == EventFact.MOVED_HERE || fact == EventFact.DELETED || fact == EventFact.FORGOTTEN;
  }

  @Override
  public final void onReplaced(long index) {
    unread = true;
  }

  /** Reads what this node has to know when it begins to lead, and forgets it when it ends. */
  void refresh() {
    if (!shard.status().leader()) {
      leading = false;
      forgetAll();
      return;
    }
    if (!leading) {
      leading = true;
      unread = true;
    }
    if (unread) {
      unread = false;
      try {
        readAll();
      } catch (RuntimeException e) {
        unread = true;
        throw e;
      }
    }
  }

  @Override
  public final void close() {
    subscription.close();
  }
}
