package io.seatkeeper.replication;

import io.seatkeeper.replication.storage.Stop;
import org.jspecify.annotations.Nullable;

/**
 * Ends the process when the node's disk, log or state can no longer be trusted, or the node makes
 * no progress.
 *
 * <p>Called at most once per node, on any thread. By then the node accepts no requests, and the
 * reason is saved in its data directory. The process should soon end with {@code Runtime.halt}: a
 * graceful exit could hang on the failed component.
 */
@FunctionalInterface
public interface FatalHandler {
  void broken(Stop stop, @Nullable Throwable cause);
}
