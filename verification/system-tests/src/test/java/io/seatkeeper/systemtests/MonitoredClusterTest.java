package io.seatkeeper.systemtests;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.server.cli.NodeProcess.Surroundings;
import io.seatkeeper.server.http.ApiClient;
import io.seatkeeper.server.http.GeneratedVenue;
import io.seatkeeper.systemtests.RunningCluster.Place;
import io.seatkeeper.systemtests.monitoring.AlertRule;
import io.seatkeeper.systemtests.monitoring.Dashboard;
import io.seatkeeper.systemtests.monitoring.Dashboard.Panel;
import io.seatkeeper.systemtests.monitoring.MonitoringFolder;
import io.seatkeeper.systemtests.monitoring.WatchProgram;
import io.seatkeeper.testbed.load.LoadReport;
import io.seatkeeper.testbed.load.OnSaleLoadRun;
import io.seatkeeper.testbed.load.OnSaleOptions;
import io.seatkeeper.testsupport.RequiredProgram;
import io.seatkeeper.testsupport.Until;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two real nodes that sell, a real Prometheus that watches them with the operators' files, and
 * every question that dashboards and alerts ask it.
 */
@Timeout(240)
@Tag("slow")
class MonitoredClusterTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final GeneratedVenue VENUE = new GeneratedVenue(10, 20, 4, 2, 50);
  private static final int FANS = 20;
  private static final long PACE_SECONDS = 6;
  private static final String EVENT = "night";

  /** Snapshots soon, and a connection of peers that shows its lag. */
  private static final String SETTINGS = "log: {snapshot-entries: 100}\n";

  /** What the dashboards' variables stand for. A minute's rates outlast the sale. */
  private static final Map<String, String> VARIABLES =
      Map.of(
          "$cluster",
          "test",
          "$cell",
          ".*",
          "$node",
          ".*",
          "$shard",
          ".*",
          "$event",
          EVENT,
          "$__rate_interval",
          "1m");

  /** Meters that these two nodes do not show, and why. */
  private static final Map<String, String> NOT_SHOWN =
      Map.of(
          "seatkeeper_certificate_expiry_timestamp_seconds", "they speak plain text",
          "seatkeeper_https_certificate_expiry_timestamp_seconds", "they speak plain HTTP",
          "seatkeeper_gateway_nodes", "no gateway stands before them",
          "seatkeeper_gateway_nodes_ready", "no gateway stands before them",
          "seatkeeper_last_stop", "no process came before theirs");

  /** Panels that show nothing of these two nodes, and why. */
  private static final Map<String, String> EMPTY =
      Map.of(
          "Alerts", "nothing fires",
          "Last exit reason", "no process came before theirs",
          "Next certificate expiry", "they speak plain text");

  private static final Pattern METER =
      Pattern.compile("\\b(?:(?:seatkeeper|process|system|jvm|cluster:)\\w*(?::\\w+)*|up)\\b");

  @TempDir private Path folder;

  @Test
  void shouldServeTheQueriesOfDashboardsAndAlerts() throws Exception {
    List<Place> places =
        List.of(
            new Place("n1", "127.0.0.1", Surroundings.NONE),
            new Place("n2", "127.0.0.1", Surroundings.NONE));
    Path copies = Files.createDirectory(folder.resolve("copies"));
    String settings = SETTINGS + "backup: {folder: '" + copies + "', every-seconds: 1}\n";
    try (RunningCluster cluster = RunningCluster.start(folder.resolve("c"), settings, places);
        WatchProgram prometheus = watch(cluster)) {
      cluster.putOnSale(EVENT, VENUE);
      Until.holds(
          "the event is watched", TIMEOUT, () -> isShown(prometheus, "seatkeeper_event_objects"));
      sell(cluster);
      turnRoomOn(cluster);

      Map<String, String> unanswered = new TreeMap<>();
      for (Dashboard dashboard : Dashboard.all()) {
        for (Panel panel : dashboard.panels()) {
          askAll(prometheus, dashboard.name() + ", " + panel.title(), panel, unanswered);
        }
      }
      assertThat(unanswered).isEmpty();

      Set<String> shown = names(prometheus);
      Set<String> missing = new HashSet<>();
      for (AlertRule rule : AlertRule.all()) {
        // Rejected where it is none: the answer is 400 then.
        ask(prometheus, rule.expression());
        missing.addAll(meters(rule.expression()));
      }
      missing.removeAll(shown);
      assertThat(missing).isSubsetOf(NOT_SHOWN.keySet());
      assertThat(NOT_SHOWN.keySet()).as("is shown after all").doesNotContainAnyElementsOf(shown);
    }
  }

  private WatchProgram watch(RunningCluster cluster) throws Exception {
    MonitoringFolder files =
        MonitoringFolder.copy(folder.resolve("monitoring"))
            .change("prometheus.yml", "scrape_interval: 5s", "scrape_interval: 1s")
            .change("prometheus.yml", "scrape_timeout: 4s", "scrape_timeout: 1s")
            .change("prometheus.yml", "evaluation_interval: 5s", "evaluation_interval: 1s");
    StringBuilder targets = new StringBuilder();
    for (String name : cluster.names()) {
      URI url = cluster.url(name);
      targets.append(
          "- targets: ['%s:%d']%n  labels: {cluster: test, instance: %s}%n"
              .formatted(url.getHost(), url.getPort(), name));
    }
    Files.writeString(files.file("targets.yml"), targets, UTF_8);
    return WatchProgram.start(
        RequiredProgram.prometheus(),
        folder.resolve("prometheus.log"),
        FreePort.any(),
        "--config.file=" + files.file("prometheus.yml"),
        "--storage.tsdb.path=" + folder.resolve("prometheus-data"));
  }

  private static void sell(RunningCluster cluster) throws Exception {
    OnSaleOptions options =
        new OnSaleOptions(
            cluster.urls(), EVENT, cluster.secretKey(), FANS, 120, PACE_SECONDS, 16, 1, null);
    try (OnSaleLoadRun run = OnSaleLoadRun.open(options)) {
      LoadReport report = run.start().get(180, TimeUnit.SECONDS);
      assertThat(report.faults()).isEmpty();
      assertThat(report.sold()).isEqualTo(VENUE.places());
    }
  }

  private static void turnRoomOn(RunningCluster cluster) throws Exception {
    try (ApiClient shop = new ApiClient(cluster.urls().getFirst(), cluster.secretKey())) {
      shop.put("/v1/events/" + EVENT + "/waiting-room", "{'on':true}");
    }
  }

  /** Asks for all that a panel shows, until there is something where there must be. */
  private static void askAll(
      WatchProgram prometheus, String where, Panel panel, Map<String, String> unanswered) {
    for (String template : panel.expressions()) {
      String expression = filled(template);
      if (EMPTY.containsKey(panel.title())) {
        ask(prometheus, expression);
        continue;
      }
      try {
        Until.holds(where, Duration.ofSeconds(15), () -> hasNumber(ask(prometheus, expression)));
      } catch (AssertionError e) {
        unanswered.put(where, expression + " gave " + ask(prometheus, expression));
      }
    }
  }

  private static String filled(String template) {
    String filled = template;
    for (Map.Entry<String, String> variable : VARIABLES.entrySet()) {
      filled = filled.replace(variable.getKey(), variable.getValue());
    }
    assertThat(filled).doesNotContain("$");
    return filled;
  }

  private static boolean isShown(WatchProgram prometheus, String meter) {
    return !ask(prometheus, meter).isEmpty();
  }

  /** What an expression gives now. */
  private static JsonArray ask(WatchProgram prometheus, String expression) {
    String answer = prometheus.get("/api/v1/query", Map.of("query", expression));
    return new JsonObject(answer).getJsonObject("data").getJsonArray("result");
  }

  private static boolean hasNumber(JsonArray result) {
    return result.stream()
        .map(series -> ((JsonObject) series).getJsonArray("value").getString(1))
        .anyMatch(value -> Double.isFinite(number(value)));
  }

  /** Prometheus' way of writing infinity is not Java's. */
  private static double number(String value) {
    return value.endsWith("Inf") ? Double.POSITIVE_INFINITY : Double.parseDouble(value);
  }

  private static Set<String> names(WatchProgram prometheus) {
    Set<String> names = new HashSet<>();
    JsonObject answer = new JsonObject(prometheus.get("/api/v1/label/__name__/values", Map.of()));
    answer.getJsonArray("data").forEach(name -> names.add(String.valueOf(name)));
    return names;
  }

  /** The meters in an expression: its words outside quotes and lists of labels. */
  private static List<String> meters(String expression) {
    String bare =
        expression
            .replaceAll("\"[^\"]*\"", "")
            .replaceAll("\\b(?:by|on|ignoring|without) *\\([^)]*\\)", "");
    List<String> meters = new ArrayList<>();
    Matcher matcher = METER.matcher(bare);
    while (matcher.find()) {
      meters.add(matcher.group());
    }
    assertThat(meters).as(expression).isNotEmpty();
    return meters;
  }
}
