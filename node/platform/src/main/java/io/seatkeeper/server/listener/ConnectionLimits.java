package io.seatkeeper.server.listener;

import io.seatkeeper.server.pipeline.HttpBounds;
import io.seatkeeper.server.requests.TrustedProxies;
import io.vertx.core.http.Http2Settings;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.net.impl.ConnectionBase;

/**
 * The limits of a connection, by type of peer. A trusted proxy carries many people's requests over
 * one connection, so no single request can close it. It also stays open longer than the proxy keeps
 * it, so that no request arrives on a closing connection.
 */
public final class ConnectionLimits {
  /** The name of Vert.x's channel handler that closes idle connections. */
  private static final String IDLE = "idle";

  /** As much as the largest CDNs let people send. */
  private static final long PROXY_HEADERS = 128 * 1024;

  private final HttpBounds bounds;
  private final TrustedProxies proxies;

  public ConnectionLimits(HttpBounds bounds, TrustedProxies proxies) {
    this.bounds = bounds;
    this.proxies = proxies;
  }

  /** The idle timeout of a connection that is not from a trusted proxy or a gateway. */
  int defaultIdleMillis() {
    return bounds.idleMillis();
  }

  /** Must be called on the connection's loop, before any request is read. */
  void onConnection(HttpConnection connection) {
    if (connection instanceof ConnectionBase base) {
      switch (proxies.peer(connection)) {
        case STRANGER -> {
          setIdleTimeout(base, bounds.idleMillis());
          Http2ResetLimit.install(base.channel());
        }
        case PROXY -> {
          setIdleTimeout(base, bounds.proxyIdleMillis());
          allowLargeHeaders(connection);
        }
        case GATEWAY -> setIdleTimeout(base, HttpBounds.DEFAULT.proxyIdleMillis());
      }
    }
  }

  /** Keeps the request's connection open while the request runs. Must be called on its loop. */
  static void onRequest(HttpServerRequest request) {
    if (request.connection() instanceof ConnectionBase base
        && base.channel().pipeline().get(IDLE) instanceof IdleTimeout timeout) {
      timeout.onRequest(request);
    }
  }

  /** HTTP/2 ends the connection with a request whose headers are far too large. */
  private static void allowLargeHeaders(HttpConnection connection) {
    if (connection.protocolVersion() == HttpVersion.HTTP_2
        && connection.settings() instanceof Http2Settings base) {
      var _ =
          connection.updateSettings(new Http2Settings(base).setMaxHeaderListSize(PROXY_HEADERS));
    }
  }

  private static void setIdleTimeout(ConnectionBase connection, int idleMillis) {
    connection.channel().pipeline().replace(IDLE, IDLE, new IdleTimeout(idleMillis));
  }
}
