package io.seatkeeper.server.requests;

import io.seatkeeper.server.auth.SessionCookie;
import io.seatkeeper.server.network.CidrRange;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.HostAndPort;
import io.vertx.core.net.SocketAddress;
import java.net.InetAddress;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** This node's origin as clients see it. */
public final class OwnOrigin {
  private static final Set<String> LOCALHOST = Set.of("localhost", "127.0.0.1", "[::1]", "::1");

  private OwnOrigin() {}

  /** Whether the client has addressed its own machine. */
  public static boolean isLocalhost(HttpServerRequest request) {
    return isLocalhost(request.authority());
  }

  static boolean isLocalhost(@Nullable HostAndPort authority) {
    String host = authority == null ? "" : authority.host().toLowerCase(Locale.ROOT);
    return LOCALHOST.contains(host) || host.endsWith(".localhost");
  }

  /** Whether the request's connection begins at a loopback address. */
  public static boolean isFromLoopback(HttpServerRequest request) {
    SocketAddress peer = request.remoteAddress();
    InetAddress address =
        peer == null || peer.hostAddress() == null
            ? null
            : CidrRange.parseAddress(peer.hostAddress());
    return address != null && address.isLoopbackAddress();
  }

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
