package io.seatkeeper.server.listener;

import io.seatkeeper.server.metrics.MetricRegistry;
import io.seatkeeper.server.route.CacheHeaders;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.io.IOException;
import java.net.InetSocketAddress;

/** The port that serves {@code /metrics} without a key, and nothing else (ADR 0082). */
public final class MetricsPort {
  public static final String CONTENT_TYPE = "text/plain; version=0.0.4; charset=utf-8";

  private final Listeners listeners;
  private final MetricRegistry metricRegistry;

  public MetricsPort(Listeners listeners, MetricRegistry metricRegistry) {
    this.listeners = listeners;
    this.metricRegistry = metricRegistry;
  }

  /**
   * Listens until the listeners close.
   *
   * @throws IOException if the address cannot be bound
   */
  public void open(InetSocketAddress address) throws IOException {
    var _ = listeners.openPlain(address.getHostString(), address.getPort(), this::serve);
  }

  private void serve(HttpServerRequest request) {
    HttpServerResponse response =
        request.response().putHeader(HttpHeaders.CACHE_CONTROL, CacheHeaders.NEVER);
    if (!"/metrics".equals(request.path())) {
      var _ = response.setStatusCode(404).end("This port serves only /metrics.\n");
      return;
    }
    var _ =
        listeners
            .vertx()
            .executeBlocking(metricRegistry::scrape)
            .onSuccess(text -> response.putHeader(HttpHeaders.CONTENT_TYPE, CONTENT_TYPE).end(text))
            .onFailure(_ -> response.setStatusCode(500).end());
  }
}
