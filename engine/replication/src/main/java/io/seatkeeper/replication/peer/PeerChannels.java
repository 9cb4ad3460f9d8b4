package io.seatkeeper.replication.peer;

import io.seatkeeper.replication.peer.PeerMethod.Lane;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;
import org.jspecify.annotations.Nullable;

/** Connections to peers, by address, opened when first used. Safe for concurrent use. */
public final class PeerChannels implements AutoCloseable {
  private final PeerThreads threads = new PeerThreads("peer-calls");
  private final PeerDialler dialler;

  /** The connections that take calls. Like all below, used on their thread only. */
  private final Map<Route, PeerConnection> current = new HashMap<>();

  /** Includes retired connections that still await responses. */
  private final Map<PeerConnection, Route> all = new HashMap<>();

  private boolean closed;

  private record Route(String address, Lane lane) {}

  /**
   * @param tls how connections are encrypted; null for plain text
   */
  public PeerChannels(@Nullable SslContext tls) {
    this.dialler = new PeerDialler(threads, tls);
  }

  /**
   * Calls a peer. Calls of one method arrive in their order as long as a connection lasts.
   *
   * @return completes with its response, or exceptionally with {@link PeerRejectedException} or
   *     {@link PeerUnreachableException}
   */
  public CompletableFuture<byte[]> call(
      String address, PeerMethod method, byte[] request, long deadlineMillis) {
    PeerConnection.Call call =
        new PeerConnection.Call(method, request, deadlineMillis, new CompletableFuture<>());
    if (!PeerThreads.tryExecute(threads.eventLoop(), () -> send(address, call))) {
      rejectCall(call);
    }
    return call.response();
  }

  private void send(String address, PeerConnection.Call call) {
    if (closed) {
      threads.blockingExecutor().execute(() -> rejectCall(call));
    } else {
      connection(new Route(address, call.method().lane())).send(call);
    }
  }

  private static void rejectCall(PeerConnection.Call call) {
    call.response().completeExceptionally(new PeerRejectedException("This node is stopping."));
  }

  /** Opens the connections that sales need in advance, so that a new leader loses no time. */
  public void preconnect(String address) {
    PeerThreads.tryExecute(
        threads.eventLoop(),
        () -> {
          if (!closed) {
            connection(new Route(address, Lane.LOG));
            connection(new Route(address, Lane.SALES));
          }
        });
  }

  /**
   * Closes the connections that carry entries to a peer, if they have been silent for this long.
   */
  public void closeSilentLogLane(String address, long silentMillis) {
    Route entries = new Route(address, Lane.LOG);
    PeerThreads.tryExecute(
        threads.eventLoop(),
        () ->
            connectionsMatching(entries::equals).stream()
                .filter(connection -> connection.silentMillis() >= silentMillis)
                .forEach(connection -> connection.onClosed(new TimeoutException())));
  }

  private PeerConnection connection(Route route) {
    PeerConnection known = current.get(route);
    if (known != null && known.acceptsCalls()) {
      return known;
    }
    current.values().removeIf(PeerConnection::hasEnded);
    all.keySet().removeIf(PeerConnection::hasEnded);
    PeerConnection newConnection =
        new PeerConnection(route.address(), threads, nanos -> retireSilent(route.address(), nanos));
    current.put(route, newConnection);
    all.put(newConnection, route);
    newConnection.open(dialler);
    return newConnection;
  }

  /** A fault that cuts one connection to a peer has cut them all. */
  private void retireSilent(String address, long silentSinceNanos) {
    connectionsMatching(route -> route.address().equals(address))
        .forEach(connection -> connection.retireIfSilentSince(silentSinceNanos));
  }

  private List<PeerConnection> connectionsMatching(Predicate<Route> filter) {
    return all.entrySet().stream()
        .filter(entry -> filter.test(entry.getValue()))
        .map(Map.Entry::getKey)
        .toList();
  }

  @Override
  public void close() {
    PeerThreads.tryExecute(
        threads.eventLoop(),
        () -> {
          closed = true;
          connectionsMatching(_ -> true)
              .forEach(connection -> connection.onClosed(new IOException("this node is stopping")));
        });
    threads.close();
  }
}
