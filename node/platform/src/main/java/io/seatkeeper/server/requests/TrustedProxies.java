package io.seatkeeper.server.requests;

import io.seatkeeper.server.network.CidrRange;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.SocketAddress;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The proxies in front of a node whose {@code X-Forwarded-For} header is trusted, since anyone can
 * send one.
 */
public final class TrustedProxies {
  /** Trusts no proxy: the client is the connection's peer. */
  public static final TrustedProxies NONE = new TrustedProxies(List.of(), _ -> false);

  public static final int MAX = 100;

  /**
   * Says the port of a client's connection, where {@code X-Forwarded-For} says its address alone.
   */
  public static final String CLIENT_PORT = "x-forwarded-client-port";

  private static final int MAX_HOPS = 16;
  private static final int MAX_PORT = 65_535;
  private static final Pattern PORT = Pattern.compile("[0-9]{1,5}");
  private static final String FORWARDED_FOR = "x-forwarded-for";

  /** The headers that reveal a proxy, whose connection carries several callers' requests. */
  private static final List<String> PROXY_HEADERS = List.of("via", "forwarded", FORWARDED_FOR);

  private final List<CidrRange> networks;
  private final IntPredicate gatewayPorts;

  private TrustedProxies(List<CidrRange> networks, IntPredicate gatewayPorts) {
    this.networks = List.copyOf(networks);
    this.gatewayPorts = gatewayPorts;
  }

  /** The kinds of peer that open connections. */
  public enum Peer {
    /** Anybody: a buyer, a program, a proxy that nobody has listed. */
    STRANGER,
    /** A trusted proxy, which brings many people's requests. */
    PROXY,
    /** A gateway, which does so, too. */
    GATEWAY
  }

  /**
   * Proxies by their addresses, or networks of them: {@code 10.0.0.5}, {@code 10.0.0.0/8}, {@code
   * ::1}.
   *
   * @throws IllegalArgumentException with a sentence that says what is wrong and how it is right
   */
  public static TrustedProxies of(List<String> texts) {
    if (texts.size() > MAX) {
      throw new IllegalArgumentException("can list " + MAX + " proxies at most");
    }
    List<CidrRange> networks = new ArrayList<>();
    for (String text : texts) {
      networks.add(CidrRange.of(text));
    }
    return new TrustedProxies(networks, _ -> false);
  }

  /** Returns a copy that also trusts connections to a port that only gateways can use. */
  public TrustedProxies andGatewaysAt(int port) {
    return andGatewaysAt(other -> other == port);
  }

  public TrustedProxies andGatewaysAt(IntPredicate ports) {
    return new TrustedProxies(networks, ports);
  }

  public Peer peer(HttpConnection connection) {
    if (isGatewayPort(connection.localAddress())) {
      return Peer.GATEWAY;
    }
    SocketAddress remoteAddress = connection.remoteAddress();
    ClientConnection client =
        remoteAddress == null || remoteAddress.hostAddress() == null
            ? null
            : parseHop(remoteAddress.hostAddress());
    return client != null && trusts(client.address()) ? Peer.PROXY : Peer.STRANGER;
  }

  /** Whether a request comes from a program on this machine, with no sign of a proxy. */
  public boolean isDirectFromThisMachine(HttpServerRequest request) {
    String host = request.authority() == null ? "" : request.authority().host();
    InetAddress target = CidrRange.parseAddress(host);
    return OwnOrigin.isFromLoopback(request)
        && peer(request.connection()) == Peer.STRANGER
        && (OwnOrigin.isLocalhost(request) || (target != null && target.isLoopbackAddress()))
        && Stream.concat(PROXY_HEADERS.stream(), Stream.of("x-forwarded-proto", "x-real-ip"))
            .noneMatch(request.headers()::contains);
  }

  /** The address a request comes from; null when its connection has none. */
  public @Nullable InetAddress client(HttpServerRequest request) {
    ClientConnection connection = clientConnection(request);
    return connection == null ? null : connection.address();
  }

  /** The connection a request comes from; null when it has no address. */
  public @Nullable ClientConnection clientConnection(HttpServerRequest request) {
    SocketAddress remoteAddress = request.remoteAddress();
    if (remoteAddress == null) {
      return null;
    }
    ClientConnection hop =
        isGatewayPort(request.localAddress()) ? parseHop(lastForwardedFor(request)) : null;
    if (hop != null) {
      return new ClientConnection(hop.address(), forwardedPort(request));
    }
    List<String> forwardedFor = request.headers().getAll(FORWARDED_FOR);
    ProxyChain chain = resolveChain(remoteAddress.hostAddress(), forwardedFor);
    if (chain == null) {
      return null;
    }
    if (chain.hops() == 0) {
      boolean shared = PROXY_HEADERS.stream().anyMatch(name -> request.headers().contains(name));
      return new ClientConnection(chain.client().address(), shared ? 0 : remoteAddress.port());
    }
    // Behind a third party's proxy, the reported port is that proxy's.
    boolean shared = chain.hops() < chain.reported() || request.headers().contains("via");
    int port = chain.client().port();
    boolean nearest = port == 0 && chain.hops() == 1;
    return new ClientConnection(
        chain.client().address(), shared ? 0 : nearest ? forwardedPort(request) : port);
  }

  private static int forwardedPort(HttpServerRequest request) {
    String text = request.getHeader(CLIENT_PORT);
    return text == null ? 0 : parsePort(text);
  }

  private static int parsePort(String digits) {
    int port = PORT.matcher(digits).matches() ? Integer.parseInt(digits) : 0;
    return port <= MAX_PORT ? port : 0;
  }

  private boolean isGatewayPort(@Nullable SocketAddress localAddress) {
    return localAddress != null && gatewayPorts.test(localAddress.port());
  }

  /** A gateway says one address: the caller's, as it knows it. */
  private static String lastForwardedFor(HttpServerRequest request) {
    List<String> forwardedFor = request.headers().getAll(FORWARDED_FOR);
    return forwardedFor.isEmpty() ? "" : forwardedFor.getLast().strip();
  }

  /**
   * Returns the client's address: the peer's, followed back through trusted proxies.
   *
   * @param peer the connection's address
   * @param forwardedFor the values of {@code X-Forwarded-For}, in order
   * @return null when the connection has no address
   */
  @Nullable InetAddress client(@Nullable String peer, List<String> forwardedFor) {
    ProxyChain chain = resolveChain(peer, forwardedFor);
    return chain == null ? null : chain.client().address();
  }

  /**
   * The result of following {@code X-Forwarded-For} back to the client.
   *
   * @param client has a port if the header gives one
   * @param hops the number of addresses that were trusted
   * @param reported the number of addresses in the header
   */
  private record ProxyChain(ClientConnection client, int hops, int reported) {}

  private @Nullable ProxyChain resolveChain(@Nullable String peer, List<String> forwardedFor) {
    ClientConnection client = peer == null ? null : parseHop(peer);
    if (client == null || forwardedFor.isEmpty()) {
      return client == null ? null : new ProxyChain(client, 0, 0);
    }
    String[] addresses = String.join(",", forwardedFor).split(",", -1);
    int hops = 0;
    while (hops < Math.min(addresses.length, MAX_HOPS) && trusts(client.address())) {
      ClientConnection before = parseHop(addresses[addresses.length - 1 - hops].strip());
      if (before == null) {
        break;
      }
      client = before;
      hops++;
    }
    return new ProxyChain(client, hops, addresses.length);
  }

  private boolean trusts(InetAddress address) {
    return networks.stream().anyMatch(network -> network.contains(address));
  }

  /** An address as proxies write it: some add the port, and then put IPv6 in brackets. */
  private static @Nullable ClientConnection parseHop(String text) {
    int colon = text.lastIndexOf(':');
    boolean bracketed = text.startsWith("[");
    boolean ported = bracketed ? text.indexOf("]:") > 0 : colon > 0 && text.indexOf(':') == colon;
    String address = ported ? text.substring(0, colon) : text;
    InetAddress inetAddress =
        CidrRange.parseAddress(
            bracketed && address.endsWith("]")
                ? address.substring(1, address.length() - 1)
                : address);
    return inetAddress == null
        ? null
        : new ClientConnection(inetAddress, ported ? parsePort(text.substring(colon + 1)) : 0);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof TrustedProxies proxies && proxies.networks.equals(networks);
  }

  @Override
  public int hashCode() {
    return networks.hashCode();
  }

  @Override
  public String toString() {
    return networks.toString();
  }
}
