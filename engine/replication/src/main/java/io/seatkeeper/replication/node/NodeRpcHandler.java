package io.seatkeeper.replication.node;

import io.seatkeeper.replication.NodeHealth;
import io.seatkeeper.replication.cluster.SupersededClusterCheck;
import io.seatkeeper.replication.peer.PeerMethod;
import io.seatkeeper.replication.peer.PeerReader;
import io.seatkeeper.replication.peer.PeerService;
import io.seatkeeper.replication.storage.DataDirectory;
import io.seatkeeper.replication.storage.StopReason;
import io.seatkeeper.replication.time.TimeSource;
import java.util.concurrent.CompletableFuture;

/** Handles peers' calls to a node as a whole. */
record NodeRpcHandler(DataDirectory directory, NodeHealth health, TimeSource time) {
  private static final byte[] NOTHING = {};

  void registerWith(PeerService service) {
    service.register(
        PeerMethod.BACKED_UP, _ -> directory.lastBackupFile().handleBackupNotice(time.millis()));
    service.registerBlocking(
        PeerMethod.BACKUP_RUNNING,
        request -> {
          directory
              .lastBackupFile()
              .setRunningSince(new PeerReader(request).bool() ? time.millis() : 0);
          return NOTHING;
        });
    service.register(
        PeerMethod.REPLACES,
        _ -> SupersededClusterCheck.replacedClusterResponse(directory.identity()));
    service.register(PeerMethod.LEAVE, request -> stopIfRemoved(new PeerReader(request).text()));
  }

  /** Stops this node if it is the one that was removed. */
  private CompletableFuture<byte[]> stopIfRemoved(String node) {
    if (node.equals(directory.identity().node().toString())) {
      Thread.startVirtualThread(() ->
          health.failNode(
              StopReason.ORDERLY,
              "This node was removed from its cluster. Its data directory is no longer needed."
                  + " To rejoin, it must join with an empty one.",
              null));
    }
    return CompletableFuture.completedFuture(NOTHING);
  }
}
