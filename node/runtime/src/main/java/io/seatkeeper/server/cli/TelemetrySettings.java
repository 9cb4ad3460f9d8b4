package io.seatkeeper.server.cli;

import io.seatkeeper.server.telemetry.LogFormat;
import io.seatkeeper.server.telemetry.Telemetry;
import io.seatkeeper.server.telemetry.TraceSettings;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The sections {@code metrics}, {@code monitoring}, {@code logs} and {@code traces} of a
 * configuration file.
 */
final class TelemetrySettings {
  private TelemetrySettings() {}

  /** The environment variable overrides the file. An invalid value in either is an error. */
  static LogFormat format(YamlSection logs) {
    LogFormat format = LogFormat.named(logs.word("format", "text", "text", "json"));
    String variable = System.getenv(LogFormat.VARIABLE);
    if (variable != null && !variable.isEmpty()) {
      format = LogFormat.named(variable);
      if (format == null) {
        throw new CommandException(
            ExitCode.USAGE, LogFormat.VARIABLE + " in the environment must be one of: text, json.");
      }
    }
    return Objects.requireNonNull(format);
  }

  static Telemetry read(YamlSection root, YamlSection logs, YamlSection traces) {
    YamlSection metrics = root.section("metrics");
    boolean metered = metrics.yes("enabled", true);
    metrics.end();
    YamlSection monitoring = root.section("monitoring");
    URI alertmanager = alertmanager(monitoring);
    monitoring.end();
    long slow = logs.number("slow-request-millis", Telemetry.SLOW_REQUEST_MILLIS, 0, 3_600_000);
    return new Telemetry(
        ClusterSettings.nodeName(root), metered, slow, traces(traces), alertmanager);
  }

  private static @Nullable TraceSettings traces(YamlSection traces) {
    String endpoint = traces.text("endpoint", "");
    double ratio = traces.share("ratio", TraceSettings.RATIO);
    int perSecond =
        traces.number("requests-per-second", TraceSettings.REQUESTS_PER_SECOND, 1, 1_000_000);
    long timeout = traces.number("timeout-millis", TraceSettings.TIMEOUT_MILLIS, 100, 60_000);
    int queue = traces.number("queue-spans", TraceSettings.QUEUE_SPANS, 64, 1_000_000);
    if (endpoint.isEmpty()) {
      return null;
    }
    if (plainUrl(endpoint) == null) {
      throw traces.wrong(
          "endpoint",
          "must be a URL such as http://127.0.0.1:4318/v1/traces, without user, query or fragment");
    }
    return new TraceSettings(endpoint, ratio, perSecond, timeout, queue);
  }

  private static @Nullable URI alertmanager(YamlSection monitoring) {
    String text = monitoring.text("alertmanager", "");
    URI address = text.isEmpty() ? null : plainUrl(text);
    if (address == null && !text.isEmpty()) {
      throw monitoring.wrong(
          "alertmanager",
          "must be a URL such as http://10.0.0.9:9093, without user, query or fragment");
    }
    return address;
  }

  /** Returns null unless it is an HTTP(S) URL that cannot hold secrets: logs and pages show it. */
  private static @Nullable URI plainUrl(String text) {
    try {
      URI url = new URI(text);
      boolean web = "http".equals(url.getScheme()) || "https".equals(url.getScheme());
      return web
              && url.getHost() != null
              && url.getUserInfo() == null
              && url.getQuery() == null
              && url.getFragment() == null
          ? url
          : null;
    } catch (URISyntaxException _) {
      return null;
    }
  }
}
