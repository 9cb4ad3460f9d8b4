package io.seatkeeper.server.config;

import io.seatkeeper.server.cli.exit.CommandException;
import io.seatkeeper.server.cli.exit.ExitCode;
import io.seatkeeper.server.http.MetricsAddress;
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
  static LogFormat readLogFormat(YamlSection logs) {
    LogFormat format = LogFormat.fromName(logs.oneOf("format", "text", "text", "json"));
    String variable = System.getenv(LogFormat.VARIABLE);
    if (variable != null && !variable.isEmpty()) {
      format = LogFormat.fromName(variable);
      if (format == null) {
        throw new CommandException(
            ExitCode.USAGE, LogFormat.VARIABLE + " in the environment must be one of: text, json.");
      }
    }
    return Objects.requireNonNull(format);
  }

  static Telemetry read(
      YamlSection root, YamlSection metrics, YamlSection logs, YamlSection traces) {
    boolean metered = metrics.bool("enabled", true);
    YamlSection monitoring = root.section("monitoring");
    URI alertmanager = readAlertmanagerUrl(monitoring);
    monitoring.rejectUnknownKeys();
    long slow = logs.number("slow-request-millis", Telemetry.SLOW_REQUEST_MILLIS, 0, 3_600_000);
    return new Telemetry(
        ClusterSettings.nodeName(root), metered, slow, readTraces(traces), alertmanager);
  }

  static MetricsAddress readMetricsAddress(YamlSection metrics) {
    try {
      return MetricsAddress.parse(
          metrics.text("address", System.getenv().getOrDefault(MetricsAddress.VARIABLE, "")));
    } catch (IllegalArgumentException e) {
      throw metrics.invalidSetting("address", String.valueOf(e.getMessage()));
    }
  }

  private static @Nullable TraceSettings readTraces(YamlSection traces) {
    String endpoint = traces.text("endpoint", "");
    double ratio = traces.fraction("ratio", TraceSettings.RATIO);
    int perSecond =
        traces.number("requests-per-second", TraceSettings.REQUESTS_PER_SECOND, 1, 1_000_000);
    long timeout = traces.number("timeout-millis", TraceSettings.TIMEOUT_MILLIS, 100, 60_000);
    int queue = traces.number("queue-spans", TraceSettings.QUEUE_SPANS, 64, 1_000_000);
    if (endpoint.isEmpty()) {
      return null;
    }
    if (parseSafeUrl(endpoint) == null) {
      throw traces.invalidSetting(
          "endpoint",
          "must be a URL such as http://127.0.0.1:4318/v1/traces, without user, query or fragment");
    }
    return new TraceSettings(endpoint, ratio, perSecond, timeout, queue);
  }

  private static @Nullable URI readAlertmanagerUrl(YamlSection monitoring) {
    String text = monitoring.text("alertmanager", "");
    URI address = text.isEmpty() ? null : parseSafeUrl(text);
    if (address == null && !text.isEmpty()) {
      throw monitoring.invalidSetting(
          "alertmanager",
          "must be a URL such as http://10.0.0.9:9093, without user, query or fragment");
    }
    return address;
  }

  /** Returns null unless it is an HTTP(S) URL that cannot hold secrets: logs and pages show it. */
  private static @Nullable URI parseSafeUrl(String text) {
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
