package io.seatkeeper.server.exchange;

import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.HostAndPort;

/** This node's origin as clients see it. */
public final class OwnOrigin {
  private OwnOrigin() {}

  /** The origin that a request was sent to; empty when it does not say. */
  public static String of(HttpServerRequest request) {
    HostAndPort host = request.authority();
    return host == null
        ? ""
        : (SessionCookie.isHttps(request) ? "https://" : "http://")
            + host.host()
            + (host.port() > 0 ? ":" + host.port() : "");
  }
}
