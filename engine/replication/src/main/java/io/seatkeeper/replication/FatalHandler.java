package io.seatkeeper.replication;

import io.seatkeeper.replication.storage.Stop;
import org.jspecify.annotations.Nullable;

/**
 * Ends the process when the node can no longer vouch for its disk, its log or its state, or makes
 * no progress.
 *
 * <p>Called at most once a node, by any thread; by then the node takes no requests any more, and
 * the reason is in its data directory. A process ends with {@code Runtime.halt}, soon: an orderly
 * exit could hang on the broken part.
 */
@FunctionalInterface
public interface FatalHandler {
  /** The node is broken. */
  void broken(Stop stop, @Nullable Throwable cause);
}
