package io.seatkeeper.server.exchange;

import io.seatkeeper.server.network.CidrRange;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.SocketAddress;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The proxies in front of a node whose {@code X-Forwarded-For} header is trusted, since anyone can
 * send one.
 */
public final class TrustedProxies {
  /** Trusts no proxy: the client is the connection's peer. */
  public static final TrustedProxies NONE = new TrustedProxies(List.of(), 0);

  public static final int MOST = 100;

  /**
   * Says the port of a client's connection, where {@code X-Forwarded-For} says its address alone.
   */
  public static final String CLIENT_PORT = "x-forwarded-client-port";

  private static final int MAX_HOPS = 16;
  private static final int MAX_PORT = 65_535;
  private static final String FORWARDED_FOR = "x-forwarded-for";

  /** The headers that reveal a proxy, whose connection carries several callers' requests. */
  private static final List<String> OF_PROXIES = List.of("via", "forwarded", FORWARDED_FOR);

  private final List<CidrRange> networks;
  private final int gatewayPort;

  private TrustedProxies(List<CidrRange> networks, int gatewayPort) {
    this.networks = List.copyOf(networks);
    this.gatewayPort = gatewayPort;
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
    if (texts.size() > MOST) {
      throw new IllegalArgumentException("can list " + MOST + " proxies at most");
    }
    List<CidrRange> networks = new ArrayList<>();
    for (String text : texts) {
      networks.add(CidrRange.of(text));
    }
    return new TrustedProxies(networks, 0);
  }

  /** Returns a copy that also trusts connections to a port that only gateways can use. */
  public TrustedProxies andGatewaysAt(int port) {
    return new TrustedProxies(networks, port);
  }

  public Peer peer(HttpConnection connection) {
    if (isGateways(connection.localAddress())) {
      return Peer.GATEWAY;
    }
    SocketAddress connected = connection.remoteAddress();
    ClientConnection client =
        connected == null || connected.hostAddress() == null ? null : hop(connected.hostAddress());
    return client != null && trusts(client.address()) ? Peer.PROXY : Peer.STRANGER;
  }

  /** The address a request comes from; null when its connection has none. */
  public @Nullable InetAddress client(HttpServerRequest request) {
    ClientConnection connection = connection(request);
    return connection == null ? null : connection.address();
  }

  /** The connection a request comes from; null when it has no address. */
  public @Nullable ClientConnection connection(HttpServerRequest request) {
    SocketAddress connected = request.remoteAddress();
    if (connected == null) {
      return null;
    }
    ClientConnection told = isGateways(request.localAddress()) ? hop(last(request)) : null;
    if (told != null) {
      return new ClientConnection(told.address(), port(request));
    }
    List<String> forwarded = request.headers().getAll(FORWARDED_FOR);
    Walk walk = walk(connected.hostAddress(), forwarded);
    if (walk == null) {
      return null;
    }
    if (walk.hops() == 0) {
      boolean shared = OF_PROXIES.stream().anyMatch(name -> request.headers().contains(name));
      return new ClientConnection(walk.client().address(), shared ? 0 : connected.port());
    }
    // Behind a third party's proxy, the reported port is that proxy's.
    boolean shared = walk.hops() < walk.told() || request.headers().contains("via");
    int port = walk.client().port();
    boolean nearest = port == 0 && walk.hops() == 1;
    return new ClientConnection(
        walk.client().address(), shared ? 0 : nearest ? port(request) : port);
  }

  private static int port(HttpServerRequest request) {
    String text = request.getHeader(CLIENT_PORT);
    return text == null ? 0 : portOf(text);
  }

  private static int portOf(String digits) {
    int port = digits.matches("[0-9]{1,5}") ? Integer.parseInt(digits) : 0;
    return port <= MAX_PORT ? port : 0;
  }

  private boolean isGateways(@Nullable SocketAddress own) {
    return gatewayPort > 0 && own != null && own.port() == gatewayPort;
  }

  /** A gateway says one address: the caller's, as it knows it. */
  private static String last(HttpServerRequest request) {
    List<String> forwarded = request.headers().getAll(FORWARDED_FOR);
    return forwarded.isEmpty() ? "" : forwarded.getLast().strip();
  }

  /**
   * Returns the client's address: the peer's, followed back through trusted proxies.
   *
   * @param connected the connection's address
   * @param forwarded the values of {@code X-Forwarded-For}, in order
   * @return null when the connection has no address
   */
  @Nullable InetAddress client(@Nullable String connected, List<String> forwarded) {
    Walk walk = walk(connected, forwarded);
    return walk == null ? null : walk.client().address();
  }

  /**
   * The result of following {@code X-Forwarded-For} back to the client.
   *
   * @param client has a port if the header gives one
   * @param hops the number of addresses that were trusted
   * @param told the number of addresses in the header
   */
  private record Walk(ClientConnection client, int hops, int told) {}

  private @Nullable Walk walk(@Nullable String connected, List<String> forwarded) {
    ClientConnection client = connected == null ? null : hop(connected);
    if (client == null || forwarded.isEmpty()) {
      return client == null ? null : new Walk(client, 0, 0);
    }
    String[] told = String.join(",", forwarded).split(",", -1);
    int hops = 0;
    while (hops < Math.min(told.length, MAX_HOPS) && trusts(client.address())) {
      ClientConnection before = hop(told[told.length - 1 - hops].strip());
      if (before == null) {
        break;
      }
      client = before;
      hops++;
    }
    return new Walk(client, hops, told.length);
  }

  private boolean trusts(InetAddress address) {
    return networks.stream().anyMatch(network -> network.has(address));
  }

  /** An address as proxies write it: some add the port, and then put IPv6 in brackets. */
  private static @Nullable ClientConnection hop(String text) {
    int colon = text.lastIndexOf(':');
    boolean bracketed = text.startsWith("[");
    boolean ported = bracketed ? text.indexOf("]:") > 0 : colon > 0 && text.indexOf(':') == colon;
    String address = ported ? text.substring(0, colon) : text;
    InetAddress parsed =
        CidrRange.parsed(
            bracketed && address.endsWith("]")
                ? address.substring(1, address.length() - 1)
                : address);
    return parsed == null
        ? null
        : new ClientConnection(parsed, ported ? portOf(text.substring(colon + 1)) : 0);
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
