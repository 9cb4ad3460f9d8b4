package io.seatkeeper.server.gateway;

import io.seatkeeper.replication.ClusterConfig;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.SocketAddress;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;

/** A gateway's view of a data node. */
final class DataNode {
  /** Unanswered health checks in a row, about two seconds, after which a node counts as down. */
  private static final int DOWN_CHECKS = 2;

  private final String address;
  private final String host;
  private final int port;
  private final Map<TrafficClass, AtomicInteger> inFlight = new EnumMap<>(TrafficClass.class);
  private final AtomicInteger unansweredChecks = new AtomicInteger();
  private volatile SocketAddress server;
  private volatile boolean ready;
  private volatile boolean suspect;

  /** A node at {@code host:port}; an IPv6 address is in brackets. */
  DataNode(String address) {
    this.address = address;
    this.host = ClusterConfig.host(address);
    this.port = Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
    this.server = SocketAddress.inetSocketAddress(port, host);
    for (TrafficClass trafficClass : TrafficClass.values()) {
      inFlight.put(trafficClass, new AtomicInteger());
    }
  }

  String address() {
    return address;
  }

  String host() {
    return host;
  }

  /** Sends further requests to this IP address. */
  void connectTo(String ipAddress) {
    server = SocketAddress.inetSocketAddress(port, ipAddress);
  }

  /** A request to its current address. The certificate is verified against the host name. */
  RequestOptions requestOptions(HttpMethod method, String uri, boolean tls) {
    return new RequestOptions()
        .setMethod(method)
        .setServer(server)
        .setHost(host)
        .setPort(port)
        .setSsl(tls)
        .setURI(uri);
  }

  /** Records whether a health check got any response. */
  void recordHealthCheck(boolean responded) {
    unansweredChecks.updateAndGet(count -> responded ? 0 : Math.min(count + 1, DOWN_CHECKS));
  }

  boolean isDown() {
    return unansweredChecks.get() == DOWN_CHECKS;
  }

  /** Whether its recent health checks report it as ready. */
  boolean isReady() {
    return ready;
  }

  /** Records a health check's result, and clears the suspicion. */
  void setReady(boolean isReady) {
    ready = isReady;
    suspect = false;
  }

  /** Whether a connection was lost, or a health check went unanswered, since the last result. */
  boolean isSuspect() {
    return suspect;
  }

  void markSuspect() {
    suspect = true;
  }

  /** Returns this gateway's unfinished requests of one class on the node. */
  int inFlight(TrafficClass trafficClass) {
    return inFlightCounter(trafficClass).get();
  }

  void onRequestStarted(TrafficClass trafficClass) {
    inFlightCounter(trafficClass).incrementAndGet();
  }

  void onRequestEnded(TrafficClass trafficClass) {
    inFlightCounter(trafficClass).decrementAndGet();
  }

  private AtomicInteger inFlightCounter(TrafficClass trafficClass) {
    return Objects.requireNonNull(inFlight.get(trafficClass));
  }
}
