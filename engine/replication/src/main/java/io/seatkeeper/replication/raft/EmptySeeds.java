package io.seatkeeper.replication.raft;

import io.seatkeeper.replication.ClusterConfig;
import io.seatkeeper.replication.peer.PeerChannels;
import io.seatkeeper.replication.peer.PeerMethod;
import io.seatkeeper.replication.peer.PeerPort;
import io.seatkeeper.replication.peer.PeerService;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Lets uninitialised nodes confirm to each other that no cluster exists. Silence proves nothing: a
 * seed that does not respond may hold the only copy of the sales.
 */
public final class EmptySeeds implements AutoCloseable {
  private static final long TIMEOUT_MILLIS = 3_000;

  private final List<String> seeds;
  private final PeerChannels peers;
  private final PeerPort port;

  /** Confirms on the peer port that this node is empty, until it is closed. */
  public EmptySeeds(ClusterConfig cluster, PeerChannels peers, @Nullable PeerTls tls)
      throws IOException {
    PeerService service = new PeerService();
    service.register(PeerMethod.EMPTY, _ -> CompletableFuture.completedFuture(new byte[0]));
    this.seeds = cluster.seeds().stream().filter(seed -> !seed.equals(cluster.address())).toList();
    this.peers = peers;
    this.port = new MemberNetwork(cluster, peers, service, tls).listen();
  }

  /** The other seeds that do not confirm right now that they are empty. */
  public List<String> unconfirmed() {
    List<CompletableFuture<Boolean>> confirmations =
        seeds.stream()
            .map(seed ->
                peers
                    .call(seed, PeerMethod.EMPTY, new byte[0], TIMEOUT_MILLIS)
                    .handle((_, failure) -> failure == null))
            .toList();
    return IntStream.range(0, seeds.size())
        .filter(index -> !confirmations.get(index).join())
        .mapToObj(seeds::get)
        .toList();
  }

  @Override
  public void close() {
    port.close();
  }
}
