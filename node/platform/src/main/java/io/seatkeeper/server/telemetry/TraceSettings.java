package io.seatkeeper.server.telemetry;

/**
 * Settings for trace sampling and export.
 *
 * @param endpoint the collector's URL for traces, OTLP over HTTP
 * @param ratio the share of requests that are traced, of those whose caller has not decided it
 * @param requestsPerSecond requests traced a second, at most, whoever wants it
 * @param timeoutMillis how long the collector may take to answer
 * @param queueSpans spans that wait for the collector, at most; more are dropped
 */
public record TraceSettings(
    String endpoint, double ratio, int requestsPerSecond, long timeoutMillis, int queueSpans) {
  /** The default sampling ratio. */
  public static final double RATIO = 0.01;

  /** The default limit of traced requests. */
  public static final int REQUESTS_PER_SECOND = 100;

  /** The default export timeout. */
  public static final long TIMEOUT_MILLIS = 5_000;

  /** The default capacity of the export queue. */
  public static final int QUEUE_SPANS = 8_192;

  public TraceSettings {
    if (!(ratio >= 0 && ratio <= 1)
        || requestsPerSecond < 1
        || timeoutMillis < 1
        || queueSpans < 1) {
      throw new IllegalArgumentException("invalid trace limits");
    }
  }

  /** The defaults, to a collector. */
  public static TraceSettings to(String endpoint) {
    return new TraceSettings(endpoint, RATIO, REQUESTS_PER_SECOND, TIMEOUT_MILLIS, QUEUE_SPANS);
  }
}
