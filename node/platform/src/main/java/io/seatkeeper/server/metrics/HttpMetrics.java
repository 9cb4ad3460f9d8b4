package io.seatkeeper.server.metrics;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/** The latency of requests, by route, method and status. Timing one allocates nothing. */
final class HttpMetrics {
  private static final int STATUSES = 600;
  private static final Duration[] BUCKETS = {
    Duration.ofNanos(500_000),
    Duration.ofMillis(1),
    Duration.ofMillis(2),
    Duration.ofMillis(5),
    Duration.ofMillis(10),
    Duration.ofMillis(25),
    Duration.ofMillis(50),
    Duration.ofMillis(100),
    Duration.ofMillis(250),
    Duration.ofSeconds(1),
    Duration.ofSeconds(5)
  };

  private final MeterRegistry registry;
  private final Map<String, Map<String, AtomicReferenceArray<@Nullable Timer>>> routes =
      new ConcurrentHashMap<>();

  HttpMetrics(MeterRegistry registry) {
    this.registry = registry;
  }

  /** Routes and methods must come from a fixed set, which bounds the number of series. */
  void recordResponse(String route, String method, int status, long nanos) {
    Map<String, AtomicReferenceArray<@Nullable Timer>> methods = routes.get(route);
    if (methods == null) {
      methods = routes.computeIfAbsent(route, _ -> new ConcurrentHashMap<>());
    }
    AtomicReferenceArray<@Nullable Timer> timers = methods.get(method);
    if (timers == null) {
      timers = methods.computeIfAbsent(method, _ -> new AtomicReferenceArray<>(STATUSES));
    }
    Timer timer = timers.get(status);
    if (timer == null) {
      timer = timer(route, method, status);
      timers.set(status, timer);
    }
    timer.record(nanos, TimeUnit.NANOSECONDS);
  }

  /** Idempotent: the registry returns the existing timer for the same tags. */
  private Timer timer(String route, String method, int status) {
    return Timer.builder(MetricRegistry.PREFIX + "http.requests")
        .description("Requests by route, method and status")
        .tag("route", route)
        .tag("method", method)
        .tag("status", Integer.toString(status))
        .serviceLevelObjectives(BUCKETS)
        .register(registry);
  }
}
