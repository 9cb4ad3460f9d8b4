package io.seatkeeper.server.gateway;

import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;

/** A gateway's view of a data node. */
final class DataNode {
  private final String address;
  private final String host;
  private final int port;
  private final Map<TrafficClass, AtomicInteger> underWay = new EnumMap<>(TrafficClass.class);
  private volatile boolean ready;
  private volatile boolean suspect;

  /** A node at {@code host:port}; an IPv6 address is in brackets. */
  DataNode(String address) {
    this.address = address;
    int colon = address.lastIndexOf(':');
    String name = address.substring(0, colon);
    this.host = name.startsWith("[") ? name.substring(1, name.length() - 1) : name;
    this.port = Integer.parseInt(address.substring(colon + 1));
    for (TrafficClass trafficClass : TrafficClass.values()) {
      underWay.put(trafficClass, new AtomicInteger());
    }
  }

  String address() {
    return address;
  }

  String host() {
    return host;
  }

  int port() {
    return port;
  }

  /** Whether it said lately that it takes requests. */
  boolean isReady() {
    return ready;
  }

  /** It was asked whether it takes requests. */
  void ready(boolean isReady) {
    ready = isReady;
    suspect = false;
  }

  /** Whether a connection to it was lost since it was asked last. */
  boolean isSuspect() {
    return suspect;
  }

  /** A connection to it was lost. */
  void suspect() {
    suspect = true;
  }

  /** What this gateway has there of one sort that is not answered to the end. */
  int underWay(TrafficClass trafficClass) {
    return counter(trafficClass).get();
  }

  void begin(TrafficClass trafficClass) {
    counter(trafficClass).incrementAndGet();
  }

  void end(TrafficClass trafficClass) {
    counter(trafficClass).decrementAndGet();
  }

  private AtomicInteger counter(TrafficClass trafficClass) {
    return Objects.requireNonNull(underWay.get(trafficClass));
  }
}
