package io.seatkeeper.replication;

import io.seatkeeper.core.outcome.Change;
import java.util.List;

/** Receives every log entry once, in order, on the apply thread. */
@FunctionalInterface
public interface ChangeListener {
  /**
   * An entry was applied and the state is readable; its callers have not been answered yet. Must
   * neither block nor throw.
   *
   * @param changes everything the entry's commands changed, in order; may be empty
   */
  void onEntry(long index, long logMillis, long wallMillis, List<Change> changes);

  /**
   * Called when another node's snapshot has replaced the state as of an index. The entries in
   * between are not reported.
   */
  default void onReplaced(long index) {}

  /**
   * Several buyers' commands have shared an entry, so they waited for the one before it.
   *
   * @param millis the time between the two entries
   */
  default void onQueued(int commands, long millis) {}
}
