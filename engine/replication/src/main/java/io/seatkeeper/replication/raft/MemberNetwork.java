package io.seatkeeper.replication.raft;

import io.seatkeeper.replication.ClusterConfig;
import io.seatkeeper.replication.peer.PeerChannels;
import io.seatkeeper.replication.peer.PeerPort;
import io.seatkeeper.replication.peer.PeerService;
import java.io.IOException;
import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;

/**
 * The outgoing and incoming connections between a cluster node and its peers.
 *
 * @param peers carries its calls; whoever made it closes it
 * @param service answers theirs
 * @param tls null for plain text
 */
public record MemberNetwork(
    ClusterConfig cluster, PeerChannels peers, PeerService service, @Nullable PeerTls tls) {

  PeerPort listen() throws IOException {
    String host = cluster.listenHost();
    return new PeerPort(
        host.isEmpty()
            ? new InetSocketAddress(cluster.port())
            : new InetSocketAddress(host, cluster.port()),
        tls == null ? null : tls.serverContext(),
        service);
  }
}
