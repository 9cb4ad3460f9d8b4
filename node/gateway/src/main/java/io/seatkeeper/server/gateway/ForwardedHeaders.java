package io.seatkeeper.server.gateway;

import io.seatkeeper.server.exchange.ResponseWriter;
import io.seatkeeper.server.exchange.TrustedProxies;
import io.vertx.core.MultiMap;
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

  private static boolean isListedInConnection(String connection, String name) {
    if (connection.isEmpty()) {
      return false;
    }
    for (String named : connection.split(",", -1)) {
      if (named.strip().equals(name)) {
        return true;
      }
    }
    return false;
  }
}
