package io.seatkeeper.server.gateway;

import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.replication.tls.PeerCertificates;
import io.seatkeeper.replication.tls.TlsFileException;
import io.seatkeeper.server.listener.ConnectionLimits;
import io.seatkeeper.server.listener.HttpsAddress;
import io.seatkeeper.server.listener.HttpsPolicy;
import io.seatkeeper.server.listener.HttpsPort;
import io.seatkeeper.server.listener.Listeners;
import io.seatkeeper.server.listener.MetricsPort;
import io.seatkeeper.server.listener.TlsPort;
import io.seatkeeper.server.metrics.MetricRegistry;
import io.seatkeeper.server.requests.ResponseWriter;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A stateless process that accepts requests and forwards them to data nodes. It persists nothing,
 * and any number can run.
 */
public final class GatewayServer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(GatewayServer.class);

  private final GatewayConfig config;
  private final @Nullable PeerCertificates certificates;
  private final @Nullable PeerCertificates httpsCertificates;
  private final TimeSource time = TimeSource.SYSTEM;
  private final MetricRegistry metricRegistry = new MetricRegistry(time);
  private final GatewayRequestHandler requestHandler;
  private final Listeners listeners;
  private boolean closed;

  private GatewayServer(
      GatewayConfig config,
      @Nullable PeerCertificates certificates,
      @Nullable PeerCertificates httpsCertificates)
      throws IOException {
    this.config = config;
    this.certificates = certificates;
    this.httpsCertificates = httpsCertificates;
    Vertx vertx = Listeners.newVertx();
    UpstreamClients factory = new UpstreamClients(vertx, certificates);
    Map<TrafficClass, HttpClient> clients =
        factory.createPools(config.timeoutMillis(), config.watchers());
    DataNodes nodes = new DataNodes(config.nodes(), time);
    this.requestHandler =
        new GatewayRequestHandler(config, vertx, nodes, clients, metricRegistry, time);
    nodes.startPolling(vertx, factory.createForHealthChecks(), config.tls() != null);
    if (certificates != null) {
      metricRegistry.gauge(
          "certificate.expiry.timestamp.seconds",
          "Earliest expiry of the certificates for data node connections, including CAs",
          () -> certificates.firstExpiry().toEpochMilli() / 1000.0);
    }
    List<TlsPort> others = new ArrayList<>();
    HttpsAddress https = HttpsAddress.NONE;
    if (httpsCertificates != null && config.https() != null) {
      config.https().registerExpiryMetric(httpsCertificates, metricRegistry);
      others.add(new HttpsPort(config.host(), config.https().port(), httpsCertificates));
      https = HttpsAddress.of(config.https().port(), httpsCertificates, time);
    }
    this.listeners =
        Listeners.open(
            vertx,
            config.host(),
            config.port(),
            new HttpsPolicy(
                requestHandler,
                https,
                config.proxies(),
                _ -> false,
                new ResponseWriter(config.origins())),
            others,
            new ConnectionLimits(config.bounds(), config.proxies()));
  }

  /**
   * Begins to listen.
   *
   * @throws IOException when the port cannot be listened on, or the certificates are not right
   */
  public static GatewayServer start(GatewayConfig config) throws IOException {
    PeerCertificates certificates;
    try {
      certificates = config.tls() == null ? null : PeerCertificates.open(config.tls());
    } catch (TlsFileException e) {
      throw new IOException(String.valueOf(e.getMessage()), e);
    }
    if (certificates == null) {
      LOG.warn("The gateway connects to the data nodes in PLAIN TEXT (gateway.plain-text)");
    }
    PeerCertificates httpsCertificates = null;
    try {
      httpsCertificates = config.https() == null ? null : config.https().loadCertificates();
      GatewayServer gateway = new GatewayServer(config, certificates, httpsCertificates);
      LOG.info("Up to {} people may watch live maps here (gateway.watchers)", config.watchers());
      return gateway;
    } catch (IOException | RuntimeException e) {
      close(certificates);
      close(httpsCertificates);
      throw e;
    }
  }

  private static void close(@Nullable PeerCertificates files) {
    if (files != null) {
      files.close();
    }
  }

  public String statusLine() {
    return "gateway: %d of %d data nodes are ready"
        .formatted(requestHandler.nodes().readyCount(), requestHandler.nodes().all().size());
  }

  public MetricsPort metricsPort() {
    return new MetricsPort(listeners, metricRegistry);
  }

  public int port() {
    return listeners.port();
  }

  /**
   * Fails readiness checks and keeps serving for the configured time, then rejects new requests and
   * finishes those in progress. Idempotent.
   */
  @Override
  public synchronized void close() {
    if (closed) {
      return;
    }
    closed = true;
    requestHandler.markNotReady();
    try {
      time.sleep(Duration.ofMillis(config.bounds().drainMillis()));
    } catch (InterruptedException _) {
      // Whoever closes the gateway does not want to wait.
      Thread.currentThread().interrupt();
    }
    requestHandler.drain();
    listeners.close();
    close(certificates);
    close(httpsCertificates);
    metricRegistry.close();
    LOG.info("The gateway has stopped");
  }
}
