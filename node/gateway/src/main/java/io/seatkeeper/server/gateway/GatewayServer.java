package io.seatkeeper.server.gateway;

import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.replication.tls.PeerCertificates;
import io.seatkeeper.replication.tls.TlsFileException;
import io.seatkeeper.server.http.HttpsSettings;
import io.seatkeeper.server.listener.ConnectionLimits;
import io.seatkeeper.server.listener.HttpsPort;
import io.seatkeeper.server.listener.Listeners;
import io.seatkeeper.server.listener.MutualTls;
import io.seatkeeper.server.listener.TlsPort;
import io.seatkeeper.server.metrics.MetricRegistry;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.PoolOptions;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A stateless process that accepts requests and forwards them to data nodes. It persists nothing,
 * and any number can run.
 */
public final class GatewayServer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(GatewayServer.class);
  private static final int CONNECT_MILLIS = 1_000;

  /** Less than a data node keeps an idle connection. */
  private static final int KEEP_ALIVE_SECONDS = 30;

  /** A data node writes to a live feed every ten seconds. */
  private static final int READ_IDLE_SECONDS = 60;

  private static final int MAX_CONNECTIONS = 1024;

  /** Each connection adds four visitors per second to a queue. */
  private static final int MAX_JOINING = 4096;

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
    int answerSeconds = (int) TimeUnit.MILLISECONDS.toSeconds(config.timeoutMillis()) + 1;
    int requestSeconds = Math.max(READ_IDLE_SECONDS, 2 * answerSeconds);
    Map<TrafficClass, HttpClient> clients = new EnumMap<>(TrafficClass.class);
    clients.put(TrafficClass.REQUESTS, createHttpClient(vertx, MAX_CONNECTIONS, requestSeconds));
    clients.put(TrafficClass.BEGINNINGS, createHttpClient(vertx, MAX_CONNECTIONS, requestSeconds));
    clients.put(TrafficClass.JOINS, createHttpClient(vertx, MAX_JOINING, requestSeconds));
    clients.put(TrafficClass.FEEDS, createHttpClient(vertx, config.watchers(), READ_IDLE_SECONDS));
    DataNodes nodes = new DataNodes(config.nodes(), time);
    this.requestHandler =
        new GatewayRequestHandler(config, vertx, nodes, clients, metricRegistry, time);
    nodes.startPolling(vertx, createHttpClient(vertx, 2, READ_IDLE_SECONDS), config.tls() != null);
    if (certificates != null) {
      metricRegistry.gauge(
          "certificate.expiry.timestamp.seconds",
          "Earliest expiry of the certificates for data node connections, including CAs",
          () -> certificates.firstExpiry().toEpochMilli() / 1000.0);
    }
    List<TlsPort> others = new ArrayList<>();
    if (httpsCertificates != null && config.https() != null) {
      HttpsSettings.registerExpiryMetric(httpsCertificates, metricRegistry);
      others.add(new HttpsPort(config.host(), config.https().port(), httpsCertificates));
    }
    this.listeners =
        Listeners.open(
            vertx,
            config.host(),
            config.port(),
            requestHandler,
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
    PeerCertificates shown = null;
    try {
      shown = config.https() == null ? null : config.https().loadCertificates();
      GatewayServer gateway = new GatewayServer(config, certificates, shown);
      LOG.info("Up to {} people may watch live maps here (gateway.watchers)", config.watchers());
      return gateway;
    } catch (IOException | RuntimeException e) {
      close(certificates);
      close(shown);
      throw e;
    }
  }

  private static void close(@Nullable PeerCertificates files) {
    if (files != null) {
      files.close();
    }
  }

  private HttpClient createHttpClient(Vertx vertx, int connections, int silentSeconds) {
    HttpClientOptions options =
        new HttpClientOptions()
            .setConnectTimeout(CONNECT_MILLIS)
            .setKeepAliveTimeout(KEEP_ALIVE_SECONDS)
            .setReadIdleTimeout(silentSeconds)
            .setMaxHeaderSize(Listeners.MAX_HEADER_BYTES)
            .setTcpNoDelay(true);
    if (certificates != null) {
      MutualTls.configure(options.setVerifyHost(true), certificates);
    }
    return vertx.createHttpClient(
        options,
        new PoolOptions().setHttp1MaxSize(connections).setMaxWaitQueueSize(MAX_CONNECTIONS));
  }

  public String statusLine() {
    return "gateway: %d of %d data nodes are ready"
        .formatted(requestHandler.nodes().readyCount(), requestHandler.nodes().all().size());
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
