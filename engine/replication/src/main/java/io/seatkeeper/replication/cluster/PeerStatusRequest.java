package io.seatkeeper.replication.cluster;

import io.seatkeeper.replication.ClusterConfig;
import io.seatkeeper.replication.peer.PeerReader;
import io.seatkeeper.replication.peer.PeerRejectedException;
import io.seatkeeper.replication.peer.PeerWriter;
import org.jspecify.annotations.Nullable;

/**
 * A status request that identifies its sender, so that peers that know only a moved node's old
 * address learn the new one.
 *
 * @param cluster its cluster's id
 * @param node its id
 * @param address where its peers reach it
 */
public record PeerStatusRequest(String cluster, String node, String address) {
  public PeerStatusRequest {
    ClusterConfig.port(address);
  }

  public byte[] toBytes() {
    return new PeerWriter().text(cluster).text(node).text(address).toBytes();
  }

  /**
   * Decodes a request; null if it has no sender, as from the command line.
   *
   * @throws PeerRejectedException when the sender is malformed
   */
  static @Nullable PeerStatusRequest decode(byte[] question) {
    PeerReader reader = new PeerReader(question);
    try {
      return reader.hasMore()
          ? new PeerStatusRequest(reader.text(), reader.text(), reader.text())
          : null;
    } catch (IllegalArgumentException e) {
      throw new PeerRejectedException(String.valueOf(e.getMessage()));
    }
  }
}
