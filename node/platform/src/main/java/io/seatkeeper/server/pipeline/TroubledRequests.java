package io.seatkeeper.server.pipeline;

import io.seatkeeper.server.ratelimits.Rate;
import io.seatkeeper.server.ratelimits.RateBuckets;
import io.seatkeeper.server.requests.EventLoopMailbox;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.RequestId;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.telemetry.RequestTrace;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;
import org.slf4j.spi.LoggingEventBuilder;

/**
 * Logs one line for each request that was slow or failed with a server error, and nothing for the
 * others. Above a limit per second only the count is logged, so that a node rejecting a surge does
 * not spend its time logging.
 */
public final class TroubledRequests {
  private static final Logger LOG = LoggerFactory.getLogger(TroubledRequests.class);
  private static final String ALL = "all";
  private static final Rate LINES = new Rate(20, 100);

  private final long slowNanos;
  private final RateBuckets<String> lines = new RateBuckets<>(LINES, 1);
  private final LongAdder suppressed = new LongAdder();

  /**
   * Creates the log.
   *
   * @param slowMillis the threshold for slow requests; 0 disables it
   */
  public TroubledRequests(long slowMillis) {
    this.slowNanos = slowMillis == 0 ? Long.MAX_VALUE : TimeUnit.MILLISECONDS.toNanos(slowMillis);
  }

  /**
   * Logs a request if it failed or was slow. Called on its loop.
   *
   * @param code the problem's code; empty for none
   */
  void onResponse(Exchange exchange, int status, String code) {
    long nowNanos = EventLoopMailbox.nanos();
    long nanos = nowNanos - exchange.progress().beganNanos();
    if ((status < 500 || isHealthCheck(exchange)) && nanos <= slowNanos) {
      return;
    }
    if (lines.tryAcquire(ALL, nowNanos) > 0) {
      suppressed.increment();
      return;
    }
    long suppressedCount = suppressed.sumThenReset();
    if (suppressedCount > 0) {
      LOG.warn("{} more failed or slow requests were not logged", suppressedCount);
    }
    try (var _ = MDC.putCloseable(RequestId.FIELD, exchange.requestId())) {
      log(exchange, status, code, TimeUnit.NANOSECONDS.toMillis(nanos));
    }
  }

  /** An unready node responds 503 to every health check, which is not a failure. */
  private static boolean isHealthCheck(Exchange exchange) {
    Route route = exchange.routeOrNull();
    return route != null && route.template().startsWith("/health/");
  }

  private static void log(Exchange exchange, int status, String code, long millis) {
    Route route = exchange.routeOrNull();
    String method = route == null ? "none" : route.method().name();
    String template = route == null ? "none" : route.template();
    LoggingEventBuilder line =
        (status >= 500 ? LOG.atWarn() : LOG.atInfo())
            .addKeyValue("method", method)
            .addKeyValue("route", template)
            .addKeyValue("status", status)
            .addKeyValue("millis", millis);
    if (!code.isEmpty()) {
      line = line.addKeyValue("code", code);
    }
    String shard = exchange.progress().shardOrNull();
    if (shard != null) {
      line = line.addKeyValue("shard", shard);
    }
    RequestTrace trace = exchange.progress().traceOrNull();
    if (trace != null) {
      line = line.addKeyValue("traceId", trace.id());
    }
    String verdict = status >= 500 ? "failed" : "was slow";
    String result = code.isEmpty() ? Integer.toString(status) : status + " " + code;
    line.log("{} {} {}: {} after {} ms", method, template, verdict, result, millis);
  }
}
