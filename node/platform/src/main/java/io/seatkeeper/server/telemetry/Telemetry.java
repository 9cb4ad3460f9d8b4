package io.seatkeeper.server.telemetry;

import java.net.URI;
import org.jspecify.annotations.Nullable;

/**
 * A node's settings for reporting on itself and its requests, and its source of alerts.
 *
 * @param node its name, in its traces
 * @param metered whether it counts and times what it does, for metrics
 * @param slowRequestMillis requests that take longer are told of in the log; 0 for none
 * @param traces null for no traces
 * @param alertmanager whom operators' pages are told the alerts by; null for nobody
 */
public record Telemetry(
    String node,
    boolean metered,
    long slowRequestMillis,
    @Nullable TraceSettings traces,
    @Nullable URI alertmanager) {
  /** The name of a node that was given none. */
  public static final String NODE = "n1";

  /** The default threshold for slow requests. */
  public static final long SLOW_REQUEST_MILLIS = 1_000;

  /** The defaults: metrics, no traces. */
  public static final Telemetry DEFAULT =
      new Telemetry(NODE, true, SLOW_REQUEST_MILLIS, null, null);

  public Telemetry withTraces(TraceSettings others) {
    return new Telemetry(node, metered, slowRequestMillis, others, alertmanager);
  }

  public Telemetry ofNode(String other) {
    return new Telemetry(other, metered, slowRequestMillis, traces, alertmanager);
  }

  public Telemetry withSlowRequestMillis(long other) {
    return new Telemetry(node, metered, other, traces, alertmanager);
  }

  public Telemetry metered(boolean whether) {
    return new Telemetry(node, whether, slowRequestMillis, traces, alertmanager);
  }
}
