package io.seatkeeper.server.gateway;

import io.vertx.core.http.HttpMethod;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Caches which data node leads an event's shard, from recent responses. Sending a write there saves
 * a hop between nodes. Any other node accepts it too, so a stale entry is harmless. Safe for
 * concurrent use.
 */
final class LeaderCache {
  /** Requests in flight at which a node counts as busy; below a node's initial admission limit. */
  static final int BUSY_REQUESTS = 48;

  /** The same for orders, which are not subject to admission and cost a follower more. */
  static final int BUSY_REQUESTS_FOR_ORDERS = 256;

  /** Limits the time for which an unresponsive or former leader is still chosen. */
  static final long FRESH_NANOS = Duration.ofMillis(250).toNanos();

  /** The time for which writes are spread over all nodes after the leader rejected one. */
  static final long SPREAD_NANOS = Duration.ofSeconds(2).toNanos();

  /** Excludes queue joins, which are no work for the log and come in crowds. */
  private static final Pattern CHANGE = Pattern.compile("/v1/events/([^/]+)/(?!line).*");

  private static final Pattern ORDERS = Pattern.compile("/v1/events/[^/]+/orders(/.*)?");

  private static final Set<HttpMethod> CHANGING =
      Set.of(HttpMethod.POST, HttpMethod.PUT, HttpMethod.PATCH, HttpMethod.DELETE);

  private final LongSupplier nanoTime;
  private final Map<String, Routing> byEvent = new ConcurrentHashMap<>();

  /**
   * The routing of an event's writes until a deadline.
   *
   * @param leader null to spread them
   */
  private record Routing(@Nullable DataNode leader, long untilNanos) {
    boolean isValidAt(long nanos) {
      return untilNanos - nanos > 0;
    }
  }

  LeaderCache(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /** The event that a request changes; null for all other requests. */
  static @Nullable String changedEvent(HttpMethod method, @Nullable String path) {
    if (path == null || !CHANGING.contains(method)) {
      return null;
    }
    Matcher change = CHANGE.matcher(path);
    return change.matches() ? change.group(1) : null;
  }

  /** Returns the leader if it should get the event's next write; otherwise null. */
  @Nullable DataNode preferredLeader(String event, String path) {
    Routing routing = byEvent.get(event);
    DataNode leader =
        routing != null && routing.isValidAt(nanoTime.getAsLong()) ? routing.leader() : null;
    return leader != null && leader.isReady() && !leader.isSuspect() && !isBusy(leader, path)
        ? leader
        : null;
  }

  private static boolean isBusy(DataNode node, String path) {
    return node.inFlight(TrafficClass.REQUESTS) + node.inFlight(TrafficClass.BEGINNINGS)
        >= (ORDERS.matcher(path).matches() ? BUSY_REQUESTS_FOR_ORDERS : BUSY_REQUESTS);
  }

  void recordLeader(String event, DataNode node) {
    long now = nanoTime.getAsLong();
    byEvent.merge(
        event,
        new Routing(node, now + FRESH_NANOS),
        (before, update) -> before.leader() == null && before.isValidAt(now) ? before : update);
  }

  void recordRejection(String event, DataNode node) {
    long until = nanoTime.getAsLong() + SPREAD_NANOS;
    byEvent.computeIfPresent(
        event, (_, before) -> node.equals(before.leader()) ? new Routing(null, until) : before);
  }

  void evictExpired() {
    long now = nanoTime.getAsLong();
    byEvent.values().removeIf(routing -> !routing.isValidAt(now));
  }
}
