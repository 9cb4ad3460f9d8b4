package io.seatkeeper.replication.cell;

import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.cluster.PeerStatus;
import io.seatkeeper.replication.peer.PeerChannels;
import io.seatkeeper.replication.peer.PeerMethod;
import io.seatkeeper.replication.peer.PeerReader;
import io.seatkeeper.replication.peer.PeerRejectedException;
import io.seatkeeper.replication.peer.PeerService;
import io.seatkeeper.replication.peer.PeerWriter;
import io.seatkeeper.replication.placement.Cell;
import io.seatkeeper.replication.placement.CellDirectory;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Carries calls to the leader of a cell's catalogue. A call may be repeated, so it must be
 * idempotent. Health checks make a call to an isolated cell fail at once.
 */
public final class CellChannels {
  private static final long HEALTH_MILLIS = 3_000;
  private static final long CALL_MILLIS = 15_000;
  private static final long POLL_MILLIS = 100;
  private static final String PING = "ping";

  /** Bound while an operator attaches this cell, which may then call the others. */
  static final ScopedValue<Boolean> ATTACHING = ScopedValue.newInstance();

  private final UUID cluster;
  private final Set<String> readOnly = ConcurrentHashMap.newKeySet();
  private final List<String> seeds;
  private final ShardRouter router;
  private final PeerChannels peers;
  private final PeerService service;
  private final Map<String, PeerService.BlockingHandler> handlers = new ConcurrentHashMap<>();
  private final Map<UUID, String> leaders = new ConcurrentHashMap<>();
  private final Set<String> checking = ConcurrentHashMap.newKeySet();
  private final Set<String> down = ConcurrentHashMap.newKeySet();

  CellChannels(
      UUID cluster,
      List<String> seeds,
      ShardRouter router,
      PeerChannels peers,
      PeerService service) {
    this.cluster = cluster;
    this.seeds = seeds;
    this.router = router;
    this.peers = peers;
    this.service = service;
    register(PING, request -> request);
    service.registerBlocking(PeerMethod.CELL_CALL, this::handle);
  }

  /** False in a restored copy of a cell, which must not act on the cells that it remembers. */
  public boolean isAttached() {
    return router.cells().find(cluster).isPresent();
  }

  public void register(String name, PeerService.BlockingHandler handler) {
    handlers.put(name, handler);
  }

  /** Lets a restored cell make a call before it is attached. The call must change nothing. */
  public void allowWhileDetached(String name) {
    readOnly.add(name);
  }

  /** Passes HTTP connections to the peer port on to a loopback port. */
  public void relayHttpTo(int port) {
    service.setHttpPort(port);
  }

  public boolean isReachable(Cell cell) {
    return cell.number() == router.cells().self()
        || (isAttached() && !down.containsAll(cell.addresses()));
  }

  void checkHealth() {
    if (!isAttached()) {
      return;
    }
    for (Cell cell : router.cells().all()) {
      for (String address : candidates(cell)) {
        if (checking.add(address)) {
          var _ =
              peers
                  .call(address, PeerMethod.ALIVE, new byte[0], HEALTH_MILLIS)
                  .whenComplete((_, failure) -> {
                    var _ = failure == null ? down.remove(address) : down.add(address);
                    checking.remove(address);
                  });
        }
      }
    }
  }

  /** The seeds lead to a primary cell whose addresses have all changed. */
  private List<String> candidates(Cell cell) {
    String leader = leaders.get(cell.cluster());
    return Stream.concat(
            cell.addresses().stream(),
            cell.number() == Cell.PRIMARY ? seeds.stream() : Stream.empty())
        .distinct()
        .sorted(Comparator.comparing(address -> !address.equals(leader)))
        .toList();
  }

  /** Returns the response, or null if no leader of the cell responds. */
  public byte @Nullable [] call(Cell cell, String name, byte[] payload)
      throws InterruptedException {
    byte[] request =
        new PeerWriter()
            .text(cell.cluster().toString())
            .text(cluster.toString())
            .text(name)
            .bytes(payload)
            .toBytes();
    for (String address :
        isAttached() || ATTACHING.isBound() || readOnly.contains(name)
            ? candidates(cell)
            : List.<String>of()) {
      byte[] response = tryCall(address, PeerMethod.CELL_CALL, request);
      if (response != null) {
        leaders.put(cell.cluster(), address);
        return response;
      }
    }
    return null;
  }

  boolean isLed(Cell cell) throws InterruptedException {
    return call(cell, PING, new byte[0]) != null;
  }

  /** Returns the first response from a cell's last known addresses or the seeds; null for none. */
  byte @Nullable [] introduce(Cell cell, byte[] request) throws InterruptedException {
    for (String address : Stream.concat(cell.addresses().stream(), seeds.stream()).toList()) {
      byte[] response = tryCall(address, PeerMethod.INTRODUCE_CELL, request);
      if (response != null) {
        return response;
      }
    }
    return null;
  }

  private byte @Nullable [] tryCall(String address, PeerMethod method, byte[] request)
      throws InterruptedException {
    if (down.contains(address)) {
      return null;
    }
    CompletableFuture<byte[]> response = peers.call(address, method, request, CALL_MILLIS);
    while (!down.contains(address)) {
      try {
        return response.get(POLL_MILLIS, TimeUnit.MILLISECONDS);
      } catch (ExecutionException _) {
        break;
      } catch (TimeoutException _) {
        // Waits on while the node passes its health checks.
      }
    }
    return null;
  }

  /** Fetches the directory from a seed, for a cell that has none yet. */
  CellDirectory discover() throws InterruptedException {
    for (String seed : seeds) {
      byte[] response = tryCall(seed, PeerMethod.HELLO, new byte[0]);
      CellDirectory directory =
          response == null ? CellDirectory.NONE : PeerStatus.decode(response).cells();
      if (directory.find(cluster).isPresent()) {
        return directory;
      }
    }
    throw new PeerRejectedException(
        "No seed that responds knows this cell. 'cluster.seeds' must include a node of another"
            + " cell.");
  }

  private byte[] handle(byte[] message) throws Exception {
    PeerReader request = new PeerReader(message);
    UUID target = UUID.fromString(request.text());
    UUID caller = UUID.fromString(request.text());
    String name = request.text();
    PeerService.BlockingHandler handler = handlers.get(name);
    if (!target.equals(cluster)
        || !isAttached()
        || (router.cells().find(caller).isEmpty() && !readOnly.contains(name))) {
      throw new PeerRejectedException("The caller or its target is not a cell of this cluster.");
    }
    if (handler == null || !router.catalogue().isLedHere()) {
      throw new PeerRejectedException("This node is starting, or does not lead its catalogue.");
    }
    return handler.handleCall(request.bytes());
  }
}
