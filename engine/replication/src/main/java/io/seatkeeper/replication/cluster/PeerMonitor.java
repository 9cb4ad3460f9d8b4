package io.seatkeeper.replication.cluster;

import io.seatkeeper.replication.entry.VoterClocks;
import io.seatkeeper.replication.peer.PeerChannels;
import io.seatkeeper.replication.peer.PeerMethod;
import io.seatkeeper.replication.peer.PeerUnreachableException;
import io.seatkeeper.replication.time.PeerLivenessWindow;
import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Monitors the other nodes by polling each one's status twice a second. */
final class PeerMonitor implements AutoCloseable {
  private static final Logger LOGGER = LoggerFactory.getLogger(PeerMonitor.class);
  private static final Duration INTERVAL = Duration.ofMillis(500);
  private static final long DEADLINE_MILLIS = 1_000;
  private static final long NANOS_PER_MILLI = 1_000_000;
  private static final Duration FRESH = Duration.ofSeconds(3);

  private final PeerChannels peers;
  private final Predicate<PeerStatus> acceptPeer;
  private final PeerStatusRequest self;
  private final Supplier<Collection<String>> addresses;
  private final Listener listener;
  private final TimeSource time;
  private final Map<String, Neighbour> byAddress = new ConcurrentHashMap<>();
  private final Map<String, String> failures = new ConcurrentHashMap<>();
  private final ScheduledTask task;

  /**
   * The latest status received from a peer.
   *
   * @param clockOffsetMillis how far its wall clock is ahead of this node's
   * @param roundTripMillis bounds the error of the offset
   * @param receivedNanos the time of receipt, on this process's monotonic clock
   * @param liveness started on receipt
   */
  record Neighbour(
      PeerStatus status,
      long clockOffsetMillis,
      long roundTripMillis,
      long receivedNanos,
      PeerLivenessWindow liveness) {
    boolean isFresh() {
      return liveness.isValid();
    }

    /** Its wall clock, read at some point between request and response. */
    VoterClocks.Reading clock() {
      return new VoterClocks.Reading(
          status.wallMillis() + roundTripMillis / 2, receivedNanos, (roundTripMillis + 1) / 2);
    }
  }

  @FunctionalInterface
  interface Listener {
    /**
     * Called for every status response.
     *
     * @param askedNanos the time of the request, on this process's monotonic clock; the status is
     *     no older
     * @param sinceAsked started at the request
     * @param again whether the node had been unreachable
     */
    void onStatus(PeerStatus status, long askedNanos, PeerLivenessWindow sinceAsked, boolean again);
  }

  PeerMonitor(
      PeerChannels peers,
      PeerStatusRequest self,
      Supplier<Collection<String>> addresses,
      Scheduler scheduler,
      Listener listener,
      Predicate<PeerStatus> acceptPeer) {
    this.acceptPeer = acceptPeer;
    this.peers = peers;
    this.self = self;
    this.addresses = addresses;
    this.listener = listener;
    this.time = scheduler.time();
    this.task = scheduler.newTask(() -> INTERVAL, "neighbours", this::pollAll);
  }

  void start() {
    task.startNow();
  }

  /** The latest status of every peer that has ever responded. */
  List<Neighbour> knownPeers() {
    return List.copyOf(byAddress.values());
  }

  /** The latest status of every peer that has responded recently. */
  List<PeerStatus> freshStatuses() {
    return byAddress.values().stream().filter(Neighbour::isFresh).map(Neighbour::status).toList();
  }

  /** A node's latest status, from any address; null if it has never responded. */
  @Nullable Neighbour byId(String node) {
    return byAddress.values().stream()
        .filter(neighbour -> neighbour.status().node().equals(node))
        .reduce((first, other) -> first.receivedNanos() - other.receivedNanos() > 0 ? first : other)
        .orElse(null);
  }

  /** The reason why the last poll of an address failed, without a final full stop. */
  String lastFailure(String address) {
    return failures.getOrDefault(address, "The node at " + address + " has not responded yet");
  }

  /** Polls the reachable peers now, and waits for each one's response or deadline. */
  void refresh() {
    List<CompletableFuture<Void>> polls = new ArrayList<>();
    byAddress.forEach((address, neighbour) -> {
      if (neighbour.isFresh()) {
        polls.add(poll(address));
      }
    });
    polls.forEach(CompletableFuture::join);
  }

  private void pollAll() {
    for (String address : new ArrayList<>(addresses.get())) {
      var _ = poll(address);
    }
  }

  private CompletableFuture<Void> poll(String address) {
    PeerLivenessWindow sinceAsked = PeerLivenessWindow.startingNow(FRESH);
    long askedNanos = time.nanos();
    long askedMillis = time.millis();
    return peers
        .call(address, PeerMethod.HELLO, self.toBytes(), DEADLINE_MILLIS)
        .thenAccept(response ->
            recordStatus(address, PeerStatus.decode(response), askedNanos, askedMillis, sinceAsked))
        .exceptionally(failure -> {
          Throwable cause = failure.getCause() == null ? failure : failure.getCause();
          if (cause instanceof PeerUnreachableException) {
            LOGGER.debug("{}", cause.getMessage());
            failures.put(address, String.valueOf(cause.getMessage()));
          } else {
            LOGGER.warn("Status exchange with {} failed: {}", address, cause.toString());
          }
          return null;
        });
  }

  private void recordStatus(
      String address,
      PeerStatus status,
      long askedNanos,
      long askedMillis,
      PeerLivenessWindow sinceAsked) {
    if (!acceptPeer.test(status)) {
      failures.put(address, "The node at " + address + " is in another cell");
      return;
    }
    long now = time.nanos();
    if (now - askedNanos > sinceAsked.ageNanos()) {
      // Time was advanced meanwhile: nobody knows on which side of that the peer read its clocks.
      return;
    }
    long roundTripMillis = (now - askedNanos) / NANOS_PER_MILLI;
    long offset = status.wallMillis() - (askedMillis + roundTripMillis / 2);
    failures.remove(address);
    Neighbour before = byId(status.node());
    boolean again = before != null && !before.isFresh();
    byAddress.put(
        address,
        new Neighbour(status, offset, roundTripMillis, now, PeerLivenessWindow.startingNow(FRESH)));
    evictOldAddresses(status);
    listener.onStatus(status, askedNanos, sinceAsked, again);
  }

  /** Otherwise a node that has moved would also appear as an unreachable one. */
  private void evictOldAddresses(PeerStatus status) {
    byAddress
        .values()
        .removeIf(peer ->
            peer.status().node().equals(status.node())
                && !peer.status().address().equals(status.address()));
  }

  @Override
  public void close() {
    task.stop();
  }
}
