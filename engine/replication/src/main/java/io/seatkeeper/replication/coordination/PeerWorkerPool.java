package io.seatkeeper.replication.coordination;

import io.seatkeeper.replication.CausalToken;
import io.seatkeeper.replication.NodeHealth;
import io.seatkeeper.replication.cluster.ClusterAdminClient;
import io.seatkeeper.replication.cluster.LocalShard;
import io.seatkeeper.replication.cluster.PeerStatus;
import io.seatkeeper.replication.cluster.Replica;
import io.seatkeeper.replication.peer.PeerChannels;
import io.seatkeeper.replication.peer.PeerMethod;
import io.seatkeeper.replication.peer.PeerReader;
import io.seatkeeper.replication.peer.PeerRejectedException;
import io.seatkeeper.replication.peer.PeerService;
import io.seatkeeper.replication.peer.PeerUnreachableException;
import io.seatkeeper.replication.peer.PeerWriter;
import io.seatkeeper.replication.time.TimeSource;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Shares background work among the nodes of one region, by their CPU load. Nodes that may not vote
 * get none: they never lead, so they need no access to outside services.
 */
public final class PeerWorkerPool implements WorkerPool {
  private static final Logger LOGGER = LoggerFactory.getLogger(PeerWorkerPool.class);
  private static final Duration CATCH_UP = Duration.ofSeconds(2);
  private static final Duration TIMEOUT = Duration.ofHours(1);
  private static final Duration SUSPENSION = Duration.ofMinutes(1);

  /** Reported load lags behind, so each of the latest choices counts as a tenth more. */
  private static final int RECENT_CHOICES = 3;

  private static final double WEIGHT_OF_CHOICE = 0.1;
  private static final long IDLE_PERMILLE = 10;

  private final ClusterAdminClient cluster;
  private final PeerChannels peers;
  private final Supplier<List<Replica>> replicas;
  private final TimeSource time;
  private final Map<String, PeerService.BlockingHandler> handlers = new ConcurrentHashMap<>();
  private final Map<Worker, Long> suspendedNanos = new ConcurrentHashMap<>();
  private final Deque<String> chosen = new ArrayDeque<>();

  public PeerWorkerPool(
      ClusterAdminClient cluster,
      Supplier<List<Replica>> replicas,
      PeerChannels peers,
      PeerService service,
      TimeSource time) {
    this.cluster = cluster;
    this.peers = peers;
    this.replicas = replicas;
    this.time = time;
    service.registerBlocking(PeerMethod.DELEGATE, this::runDelegatedWork);
  }

  @Override
  public void registerHandler(String kind, PeerService.BlockingHandler work) {
    handlers.put(kind, work);
  }

  @Override
  public synchronized Optional<Worker> leastBusy(String kind) {
    List<PeerStatus> nodes = cluster.reachableNodes();
    PeerStatus self = nodes.getFirst();
    PeerStatus best =
        nodes.stream()
            .filter(node -> node.build().equals(self.build()))
            .filter(
                node -> node.votes() && node.isAvailable() && node.region().equals(self.region()))
            .filter(node -> !isSuspended(node, kind))
            .min(Comparator.comparingDouble(this::expectedLoad))
            .orElse(self);
    chosen.addLast(best.node());
    if (chosen.size() > RECENT_CHOICES) {
      chosen.removeFirst();
    }
    return best.node().equals(self.node())
        ? Optional.empty()
        : Optional.of(new Peer(this, best.address(), kind));
  }

  @Override
  public Optional<Worker> leaderOf(String log, String kind) {
    return cluster.reachableNodes().stream()
        .skip(1)
        .filter(node -> !isSuspended(node, kind))
        .filter(node ->
            node.groups().stream().anyMatch(group -> group.group().equals(log) && group.leads()))
        .findFirst()
        .map(node -> new Peer(this, node.address(), kind));
  }

  @Override
  public List<Worker> others(String kind) {
    return cluster.reachableNodes().stream()
        .skip(1)
        .<Worker>map(node -> new Peer(this, node.address(), kind))
        .toList();
  }

  private boolean isSuspended(PeerStatus node, String kind) {
    suspendedNanos.values().removeIf(since -> time.nanos() - since > SUSPENSION.toNanos());
    return suspendedNanos.containsKey(new Peer(this, node.address(), kind));
  }

  private double expectedLoad(PeerStatus node) {
    return (node.profile().loadPermille() + IDLE_PERMILLE)
        * (1 + WEIGHT_OF_CHOICE * Collections.frequency(chosen, node.node()));
  }

  /** The message that has a node run a piece of work, once it has caught up with the tokens. */
  static byte[] request(String kind, List<CausalToken> tokens, byte[] piece) {
    return new PeerWriter()
        .text(kind)
        .list(tokens, (to, token) -> to.text(token.toString()))
        .bytes(piece)
        .toBytes();
  }

  private byte[] runDelegatedWork(byte[] message) throws Exception {
    PeerReader request = new PeerReader(message);
    PeerService.BlockingHandler handler = handlers.get(request.text());
    if (handler == null) {
      throw new PeerRejectedException("The node is starting.");
    }
    for (CausalToken token : request.list(from -> CausalToken.parse(from.text()))) {
      try {
        logs().stream()
            .filter(log -> log.name().equals(token.group()))
            .findFirst()
            .orElseThrow(() -> notCaughtUp(token))
            .await(token, CATCH_UP)
            .get();
      } catch (ExecutionException _) {
        throw notCaughtUp(token);
      }
    }
    return handler.handleCall(request.bytes());
  }

  private static PeerRejectedException notCaughtUp(CausalToken token) {
    return new PeerRejectedException("The node has not caught up with " + token.group() + ".");
  }

  private List<LocalShard> logs() {
    return replicas.get().stream()
        .filter(replica -> !replica.isPending())
        .map(Replica::shard)
        .toList();
  }

  private record Peer(PeerWorkerPool pool, String address, String kind) implements Worker {
    @Override
    public byte[] call(byte[] request) throws InterruptedException {
      List<CausalToken> tokens = pool.logs().stream().map(LocalShard::lastWriteToken).toList();
      byte[] message = request(kind, tokens, request);
      try {
        return await(pool.peers.call(address, PeerMethod.DELEGATE, message, TIMEOUT.toMillis()));
      } catch (ExecutionException | TimeoutException e) {
        String reason = NodeHealth.rootMessage(e);
        LOGGER.info("Could not delegate {} to {}: {}", kind, address, reason);
        suspend();
        boolean notBegun =
            e.getCause() instanceof PeerRejectedException
                || (e.getCause() instanceof PeerUnreachableException failure && !failure.wasSent());
        throw notBegun
            ? new PeerRejectedException(reason)
            : new PeerUnreachableException(reason, e);
      }
    }

    /** An outside service may take minutes, so the call lasts for as long as the node is alive. */
    private byte[] await(CompletableFuture<byte[]> call)
        throws InterruptedException, ExecutionException, TimeoutException {
      while (true) {
        try {
          return call.get(1, TimeUnit.SECONDS);
        } catch (TimeoutException e) {
          if (pool.cluster.reachableNodes().stream()
              .noneMatch(node -> node.address().equals(address))) {
            throw e;
          }
        }
      }
    }

    @Override
    public void suspend() {
      pool.suspendedNanos.put(this, pool.time.nanos());
    }
  }
}
