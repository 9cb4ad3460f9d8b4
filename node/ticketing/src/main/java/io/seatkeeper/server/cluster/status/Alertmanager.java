package io.seatkeeper.server.cluster.status;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.avaje.json.JsonException;
import io.avaje.jsonb.JsonType;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.cluster.status.ClusterResponses.Alert;
import io.seatkeeper.server.cluster.status.ClusterResponses.Alerts;
import io.seatkeeper.server.json.Json;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Fetches the firing alerts from an Alertmanager: on demand, at most once every few seconds, and
 * with a timeout. Safe for concurrent use.
 */
final class Alertmanager implements AutoCloseable {
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(1);
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(2);
  private static final long CACHE_NANOS = Duration.ofSeconds(3).toNanos();
  private static final int MAX_BYTES = 1 << 20;
  private static final int MAX_ALERTS = 100;
  private static final int MAX_TEXT = 1_000;
  private static final List<String> SEVERITIES = List.of("critical", "page", "error", "warning");
  private static final JsonType<List<AlertmanagerAlert>> LIST =
      Json.lenientType(AlertmanagerAlert.class).list();

  private final TimeSource time;
  private final @Nullable URI address;
  private final HttpClient client =
      HttpClient.newBuilder()
          .connectTimeout(CONNECT_TIMEOUT)
          .followRedirects(HttpClient.Redirect.NEVER)
          .build();
  private List<Alert> alerts = List.of();
  private int omitted;
  private @Nullable String failure;
  private @Nullable Long lastSuccessNanos;
  private @Nullable Long lastFetchNanos;

  /**
   * @param address null if none is configured
   */
  Alertmanager(@Nullable URI address, TimeSource time) {
    this.address = address;
    this.time = time;
  }

  /** Returns the firing alerts from the last successful fetch. */
  synchronized Alerts alerts() {
    URI source = address;
    if (source == null) {
      return new Alerts(null, false, null, null, 0, List.of());
    }
    long now = time.nanos();
    if (lastFetchNanos == null || now - lastFetchNanos > CACHE_NANOS) {
      fetchAlerts(source);
      lastFetchNanos = time.nanos();
    }
    return new Alerts(
        source.toString(),
        failure == null,
        lastSuccessNanos == null ? null : (time.nanos() - lastSuccessNanos) / 1_000_000,
        failure,
        omitted,
        alerts);
  }

  private void fetchAlerts(URI source) {
    String path = source.getPath() == null ? "" : source.getPath().replaceAll("/+$", "");
    URI uri = source.resolve(path + "/api/v2/alerts?active=true&silenced=false&inhibited=false");
    HttpRequest request = HttpRequest.newBuilder(uri).timeout(RESPONSE_TIMEOUT).build();
    try {
      HttpResponse<byte[]> response =
          client.send(request, BodyHandlers.limiting(BodyHandlers.ofByteArray(), MAX_BYTES));
      if (response.statusCode() == 200) {
        cacheAlerts(LIST.fromJson(new String(response.body(), UTF_8)));
      } else {
        failure = "It responded with status " + response.statusCode() + ".";
      }
    } catch (IOException e) {
      failure = "It did not respond: " + failureReason(e) + ".";
    } catch (JsonException | IllegalStateException e) {
      failure = "Its response does not match Alertmanager's API v2.";
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      failure = "The node is stopping.";
    }
  }

  private static String failureReason(IOException failure) {
    String message = failure.getMessage();
    return message == null || message.isEmpty() ? failure.getClass().getSimpleName() : message;
  }

  private void cacheAlerts(List<AlertmanagerAlert> response) {
    List<Alert> result = new ArrayList<>();
    response.forEach(item -> result.add(toAlert(item)));
    result.sort(
        Comparator.comparingInt((Alert alert) -> severityRank(alert.severity()))
            .thenComparing(Alert::since, Comparator.reverseOrder()));
    alerts = List.copyOf(result.subList(0, Math.min(MAX_ALERTS, result.size())));
    omitted = result.size() - alerts.size();
    failure = null;
    lastSuccessNanos = time.nanos();
  }

  private static int severityRank(String severity) {
    int at = SEVERITIES.indexOf(severity);
    return at < 0 ? SEVERITIES.size() : at;
  }

  private static Alert toAlert(AlertmanagerAlert alert) {
    Map<String, String> labels = new TreeMap<>(alert.labels() == null ? Map.of() : alert.labels());
    labels.keySet().removeAll(List.of("alertname", "severity"));
    String runbook = alert.annotation("runbook_url");
    return new Alert(
        truncate(alert.label("alertname")),
        truncate(alert.label("severity")),
        truncate(alert.annotation("summary")),
        truncate(alert.annotation("description")),
        truncate(alert.startsAt() == null ? "" : alert.startsAt()),
        isWebUrl(runbook) ? truncate(runbook) : null,
        labels.entrySet().stream()
            .limit(20)
            .map(label -> truncate(label.getKey() + "=" + label.getValue()))
            .toList());
  }

  /** Alert rules are untrusted, so only web URLs become links. */
  private static boolean isWebUrl(String text) {
    return text.startsWith("https://") || text.startsWith("http://");
  }

  private static String truncate(String text) {
    return text.length() <= MAX_TEXT ? text : text.substring(0, MAX_TEXT - 1) + "…";
  }

  @Override
  public void close() {
    client.shutdownNow();
  }
}
