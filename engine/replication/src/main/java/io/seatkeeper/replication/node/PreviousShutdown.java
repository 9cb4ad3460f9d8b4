package io.seatkeeper.replication.node;

import io.seatkeeper.replication.NodeConfig;
import io.seatkeeper.replication.NodeStartException;
import io.seatkeeper.replication.cluster.ClusterSetup;
import io.seatkeeper.replication.cluster.StateResync;
import io.seatkeeper.replication.state.ReplicatedState;
import io.seatkeeper.replication.storage.DataDirectory;
import io.seatkeeper.replication.storage.Stop;
import io.seatkeeper.replication.storage.StopFile;
import io.seatkeeper.replication.storage.StopReason;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The reason why the last process on a data directory ended, and its consequences for the next one.
 */
final class PreviousShutdown {
  private static final Logger LOGGER = LoggerFactory.getLogger(PreviousShutdown.class);

  private PreviousShutdown() {}

  /**
   * Reads the previous stop reason, replaces the state if it cannot be trusted, and records that a
   * process is running.
   */
  static @Nullable Stop readAndRecover(
      NodeConfig config, DataDirectory directory, ReplicatedState.Factory states)
      throws IOException {
    StopFile file = directory.stopFile();
    Stop last = file.read().orElse(null);
    if (last != null) {
      LOGGER.info(
          "The last process on this directory ended: {}{}",
          last.reason().word(),
          last.line().isEmpty() ? "" : ". " + last.line());
    }
    if (last != null && last.reason() == StopReason.HASH_MISMATCH) {
      if (config.cluster() == null) {
        throw NodeStartException.permanent(
            StopReason.HASH_MISMATCH,
            "The state in "
                + config.dataDirectory()
                + " cannot be trusted, and there is no other node to copy it from. Nothing was"
                + " changed. See docs/OPERATIONS.md for the options. The last process ended with: "
                + last.line());
      }
      try (ClusterSetup cluster = new ClusterSetup(config)) {
        new StateResync(directory, cluster, group -> NodeLogs.stateFactoryOf(group, states))
            .fetch();
      }
    }
    file.markRunning();
    return last;
  }
}
