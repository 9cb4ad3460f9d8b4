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
   * @return completes with its response, or exceptionally with {@link PeerRefusedException} or
   *     {@link PeerUnreachableException}
   */
  public CompletableFuture<byte[]> call(
      String address, PeerMethod method, byte[] request, long deadlineMillis) {
    PeerConnection.Call call =
        new PeerConnection.Call(method, request, deadlineMillis, new CompletableFuture<>());
    if (!PeerThreads.offer(threads.loop(), () -> send(address, call))) {
      refuse(call);
    }
    return call.answer();
  }

  private void send(String address, PeerConnection.Call call) {
    if (closed) {
      threads.aside().execute(() -> refuse(call));
    } else {
      connection(new Route(address, call.method().lane())).send(call);
    }
  }

  private static void refuse(PeerConnection.Call call) {
    call.answer().completeExceptionally(new PeerRefusedException("This node is stopping."));
  }

  /** Opens the connections that sales need in advance, so that a new leader loses no time. */
  public void prepare(String address) {
    PeerThreads.offer(
        threads.loop(),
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
  public void hangUpOnEntries(String address, long silentMillis) {
    Route entries = new Route(address, Lane.LOG);
    PeerThreads.offer(
        threads.loop(),
        () ->
            on(entries::equals).stream()
                .filter(connection -> connection.silentMillis() >= silentMillis)
                .forEach(connection -> connection.ended(new TimeoutException())));
  }

  private PeerConnection connection(Route route) {
    PeerConnection known = current.get(route);
    if (known != null && known.takesCalls()) {
      return known;
    }
    current.values().removeIf(PeerConnection::hasEnded);
    all.keySet().removeIf(PeerConnection::hasEnded);
    PeerConnection fresh =
        new PeerConnection(route.address(), threads, nanos -> retire(route.address(), nanos));
    current.put(route, fresh);
    all.put(fresh, route);
    fresh.open(dialler);
    return fresh;
  }

  /** A fault that cuts one connection to a peer has cut them all. */
  private void retire(String address, long silentSinceNanos) {
    on(route -> route.address().equals(address))
        .forEach(connection -> connection.retireIfSilentSince(silentSinceNanos));
  }

  private List<PeerConnection> on(Predicate<Route> which) {
    return all.entrySet().stream()
        .filter(each -> which.test(each.getValue()))
        .map(Map.Entry::getKey)
        .toList();
  }

  @Override
  public void close() {
    PeerThreads.offer(
        threads.loop(),
        () -> {
          closed = true;
          on(_ -> true).forEach(each -> each.ended(new IOException("this node is stopping")));
        });
    threads.close();
  }
}
