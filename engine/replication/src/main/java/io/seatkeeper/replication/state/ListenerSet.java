package io.seatkeeper.replication.state;

import io.seatkeeper.core.outcome.Change;
import io.seatkeeper.replication.ChangeListener;
import io.seatkeeper.replication.Shard;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The listeners that receive every log entry. */
public final class ListenerSet {
  private static final Logger LOGGER = LoggerFactory.getLogger(ListenerSet.class);

  private final CopyOnWriteArrayList<ChangeListener> listeners = new CopyOnWriteArrayList<>();

  public Shard.Subscription add(ChangeListener listener) {
    listeners.add(listener);
    return () -> listeners.remove(listener);
  }

  public void onEntry(long index, long logMillis, long wallMillis, List<Change> changes) {
    for (ChangeListener listener : listeners) {
      try {
        listener.onEntry(index, logMillis, wallMillis, changes);
      } catch (RuntimeException e) {
        listeners.remove(listener);
        LOGGER
            .atError()
            .addKeyValue("index", index)
            .setCause(e)
            .log("A change listener failed at index {} and was removed", index);
      }
    }
  }

  public void onQueued(int commands, long millis) {
    listeners.forEach(listener -> listener.onQueued(commands, millis));
  }

  public void onReplaced(long index) {
    for (ChangeListener listener : listeners) {
      try {
        listener.onReplaced(index);
      } catch (RuntimeException e) {
        listeners.remove(listener);
        LOGGER
            .atError()
            .addKeyValue("index", index)
            .setCause(e)
            .log("A change listener failed on a new state and was removed");
      }
    }
  }
}
