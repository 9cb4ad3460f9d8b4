package io.seatkeeper.server.gateway;

import io.seatkeeper.server.auth.SessionCookie;
import io.seatkeeper.server.requests.ClientConnection;
import io.seatkeeper.server.requests.ResponseWriter;
import io.seatkeeper.server.requests.TrustedProxies;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.HostAndPort;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Selects the headers that a gateway forwards. */
final class ForwardedHeaders {
  /**
   * Those that are about one connection (RFC 9110, 7.6.1) or one data node, and those a gateway
   * sets itself.
   */
  private static final Set<String> NOT_FORWARDED =
      Set.of(
          "connection",
          "keep-alive",
          "proxy-connection",
          "proxy-authenticate",
          "proxy-authorization",
          "te",
          "trailer",
          "transfer-encoding",
          "upgrade",
          "expect",
          "host",
          "x-forwarded-for",
          TrustedProxies.CLIENT_PORT,
          "x-forwarded-proto",
          ResponseWriter.LEADER.toString(),
          ResponseWriter.HSTS.toString(),
          "content-length");

  private ForwardedHeaders() {}

  /** Copies what is passed on, without the length of a body. */
  static void copy(MultiMap from, MultiMap to) {
    String connection = String.join(",", from.getAll("connection")).toLowerCase(Locale.ROOT);
    for (Map.Entry<String, String> header : from) {
      String name = header.getKey().toLowerCase(Locale.ROOT);
      if (!NOT_FORWARDED.contains(name) && !isListedInConnection(connection, name)) {
        to.add(header.getKey(), header.getValue());
      }
    }
  }

  /** Passes on the host, address and protocol of the client's own connection. */
  static void identifyClient(
      HttpServerRequest request, TrustedProxies proxies, HttpClientRequest upstream) {
    HostAndPort host = request.authority();
    if (host != null) {
      upstream.authority(host);
    }
    ClientConnection client = proxies.clientConnection(request);
    if (client != null) {
      upstream.headers().set("x-forwarded-for", client.address().getHostAddress());
      if (client.port() > 0) {
        upstream.headers().set(TrustedProxies.CLIENT_PORT, Integer.toString(client.port()));
      }
    }
    upstream.headers().set("x-forwarded-proto", SessionCookie.isHttps(request) ? "https" : "http");
  }

  private static boolean isListedInConnection(String connection, String name) {
    if (connection.isEmpty()) {
      return false;
    }
    for (String token : connection.split(",", -1)) {
      if (token.strip().equals(name)) {
        return true;
      }
    }
    return false;
  }
}
