package io.seatkeeper.server.http;

import io.seatkeeper.replication.cell.CellChannels;
import io.seatkeeper.replication.placement.Cell;
import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.tls.PeerCertificates;
import io.seatkeeper.server.cellcalls.Cells;
import io.seatkeeper.server.cells.routing.CellLinks;
import io.seatkeeper.server.gateway.CellProxy;
import io.seatkeeper.server.listener.Listeners;
import io.seatkeeper.server.ratelimits.RateLimits;
import io.seatkeeper.server.scheduling.PeriodicTask;
import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Carries HTTP between cells. Nothing is opened until the cluster has a second cell. */
final class CellPort implements CellLinks, AutoCloseable {
  private static final long EVERY_MILLIS = 250;

  private final ServerConfig config;
  private volatile int port = -1;
  private volatile @Nullable CellProxy proxy;
  private @Nullable PeerCertificates certificates;
  private @Nullable ScheduledTask task;

  CellPort(ServerConfig config) {
    this.config = config;
  }

  /** The node's limits, with trust in the client addresses that gateways and other cells report. */
  RateLimits limits() {
    return config.limits().withGatewaysAt(other -> other == config.gatewayPort() || other == port);
  }

  @Override
  public boolean hasReceived(HttpServerRequest request) {
    return port > 0 && request.localAddress().port() == port;
  }

  @Override
  public int number() {
    return port;
  }

  @Override
  public CellProxy proxyTo(Cell cell) {
    CellProxy current = proxy;
    if (current == null) {
      throw Cells.unavailable(cell).toException();
    }
    return current;
  }

  void start(Cells cells, Listeners listeners) {
    if (!cells.isStandalone()) {
      refresh(cells, listeners);
      task =
          PeriodicTask.every(
              config.node().scheduler(),
              EVERY_MILLIS,
              "cell-port",
              () -> refresh(cells, listeners));
    }
  }

  private void refresh(Cells cells, Listeners listeners) {
    CellChannels channels = cells.registry().channels();
    if (cells.directory().isEmpty()) {
      return;
    }
    CellProxy current = proxy;
    if (current == null) {
      current = open(listeners);
      channels.relayHttpTo(port);
      proxy = current;
    }
    current.setCells(channels.isAttached() ? cells.directory().others() : List.of());
  }

  private CellProxy open(Listeners listeners) {
    try {
      if (certificates == null) {
        certificates =
            TlsPorts.loadGatewayCertificates(Objects.requireNonNull(config.node().cluster()).tls());
      }
      port = listeners.openLoopback();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return new CellProxy(
        listeners.vertx(),
        certificates,
        config.bounds(),
        limits().proxies(),
        config.origins(),
        config.node().time());
  }

  @Override
  public void close() {
    Optional.ofNullable(task).ifPresent(ScheduledTask::close);
    Optional.ofNullable(proxy).ifPresent(CellProxy::close);
    Optional.ofNullable(certificates).ifPresent(PeerCertificates::close);
  }
}
