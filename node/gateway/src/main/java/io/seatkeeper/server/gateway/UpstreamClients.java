package io.seatkeeper.server.gateway;

import io.seatkeeper.replication.tls.PeerCertificates;
import io.seatkeeper.server.listener.Listeners;
import io.seatkeeper.server.listener.MutualTls;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.PoolOptions;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Creates the HTTP clients that connect to data nodes.
 *
 * @param certificates null for plain text
 */
record UpstreamClients(Vertx vertx, @Nullable PeerCertificates certificates) {
  private static final int CONNECT_MILLIS = 1_000;

  /** Less than a data node keeps an idle connection. */
  private static final int KEEP_ALIVE_SECONDS = 30;

  /** A data node writes to a live feed every ten seconds. */
  private static final int READ_IDLE_SECONDS = 60;

  private static final int MAX_CONNECTIONS = 1024;

  /** Each connection adds four visitors per second to a queue. */
  private static final int MAX_JOINING = 4096;

  Map<TrafficClass, HttpClient> createPools(long timeoutMillis, int watchers) {
    int requestSeconds = silentSeconds(timeoutMillis);
    int bulkSeconds = silentSeconds(TrafficClass.BULK.timeoutMillis(timeoutMillis));
    Map<TrafficClass, HttpClient> clients = new EnumMap<>(TrafficClass.class);
    clients.put(TrafficClass.REQUESTS, createHttpClient(MAX_CONNECTIONS, requestSeconds));
    clients.put(TrafficClass.BEGINNINGS, createHttpClient(MAX_CONNECTIONS, requestSeconds));
    clients.put(TrafficClass.JOINS, createHttpClient(MAX_JOINING, requestSeconds));
    clients.put(TrafficClass.BULK, createHttpClient(MAX_CONNECTIONS, bulkSeconds));
    clients.put(TrafficClass.FEEDS, createHttpClient(watchers, READ_IDLE_SECONDS));
    return clients;
  }

  private static int silentSeconds(long timeoutMillis) {
    int answerSeconds = (int) TimeUnit.MILLISECONDS.toSeconds(timeoutMillis) + 1;
    return Math.max(READ_IDLE_SECONDS, 2 * answerSeconds);
  }

  HttpClient createForHealthChecks() {
    return createHttpClient(2, READ_IDLE_SECONDS);
  }

  private HttpClient createHttpClient(int connections, int silentSeconds) {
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
}
