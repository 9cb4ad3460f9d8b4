package io.seatkeeper.replication.node;

import io.seatkeeper.replication.AuditDamagedException;
import io.seatkeeper.replication.NodeConfig;
import io.seatkeeper.replication.NodeHealth;
import io.seatkeeper.replication.NodeStartException;
import io.seatkeeper.replication.storage.StorageException;
import java.nio.file.Path;

/**
 * Builds the message for a failed start: the cause and the remedy, which depends on whether the
 * node has peers.
 */
final class StartFailure {
  private static final long LOW_SPACE_BYTES = 16L * 1024 * 1024;

  private StartFailure() {}

  static NodeStartException of(NodeConfig config, Exception failure) {
    return switch (failure) {
      case NodeStartException startFailure -> startFailure;
      case StorageException storage ->
          new NodeStartException(storage.operatorMessage(config.cluster() != null), storage);
      case AuditDamagedException audit ->
          new NodeStartException(String.valueOf(audit.getMessage()), audit);
      default ->
          new NodeStartException(
              "The data directory "
                  + config.dataDirectory()
                  + " cannot be opened: "
                  + NodeHealth.rootMessage(failure)
                  + ". "
                  + lowSpaceHint(config.dataDirectory())
                  + "Check the disk, or "
                  + (config.cluster() == null
                      ? "restore the whole directory from a backup."
                      : "start this node with an empty one and join it again."),
              failure);
    };
  }

  /** Mentions a nearly full disk, which not every failure reveals. */
  private static String lowSpaceHint(Path directory) {
    long freeBytes = directory.toFile().getUsableSpace();
    return freeBytes > LOW_SPACE_BYTES
        ? ""
        : "Its disk has only " + freeBytes / 1024 + " KiB left: free up space. ";
  }
}
