package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.server.http.ApiClient;
import io.seatkeeper.systemtests.monitoring.WatchProgram;
import io.seatkeeper.systemtests.monitoring.Webhook;
import io.seatkeeper.testsupport.RequiredProgram;
import io.seatkeeper.testsupport.Until;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code seatkeeper cluster --monitoring}: real nodes, a real Prometheus and Alertmanager. */
@Timeout(400)
@Tag("slow")
class ClusterMonitoringTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final Duration TOLD = Duration.ofSeconds(30);
  private static final Duration RESTARTED = Duration.ofMinutes(3);
  private static final Pattern PROMETHEUS = Pattern.compile("Prometheus: (http://\\S+)/alerts");
  private static final Pattern ALERTMANAGER = Pattern.compile("Alertmanager: (http://\\S+)");

  private static final Pattern NODES = Pattern.compile("Seatkeeper is ready: (http://\\S+)");
  private static final Pattern SECRET_KEY = Pattern.compile("sk_test_\\w+");

  @TempDir private Path folder;

  @Test
  void shouldWatchItsNodeAndEndWithIt() throws Exception {
    RequiredProgram.prometheus().path();
    RequiredProgram.alertmanager().path();
    Path data = folder.resolve("cluster");
    try (Program cluster =
        start("--monitoring", "--nodes", "1", "--shards", "1", "--data", data.toString())) {
      cluster.awaitOutput("it runs", output -> ALERTMANAGER.matcher(output).find());
      URI prometheus = found(PROMETHEUS, cluster);
      List<ProcessHandle> processes = new ArrayList<>(cluster.process().descendants().toList());

      Until.holds("n1 is scraped", TIMEOUT, () -> isUp(prometheus, "n1"));
      assertThat(WatchProgram.get(prometheus, "/api/v1/rules", Map.of()))
          .contains("SeatkeeperNodeDown", "SeatkeeperBackupTooOld");
      Until.holds(
          "Prometheus knows Alertmanager",
          TIMEOUT,
          () ->
              WatchProgram.get(prometheus, "/api/v1/alertmanagers", Map.of())
                  .contains(found(ALERTMANAGER, cluster) + "/"));
      assertThat(cluster.output()).contains("Alerts are printed here.");
      Matcher key = SECRET_KEY.matcher(Files.readString(data.resolve("keys")));
      assertThat(key.find()).isTrue();
      try (ApiClient operator = new ApiClient(found(NODES, cluster), key.group())) {
        assertThat(operator.get("/v1/cluster/alerts"))
            .contains(found(ALERTMANAGER, cluster).toString(), "\"reachable\":true");
        operator.post("/v1/real-workspace", "{'endTrial':true}");
        long liveSeconds = Instant.now().getEpochSecond() + 1;
        Until.holds(
            "n1 is scraped after going live",
            TIMEOUT,
            () -> finds(prometheus, "timestamp(up) > " + liveSeconds + " and up == 1"));
      }

      cluster.press('q');
      cluster.awaitEnd(0);
      assertThat(processes).hasSizeGreaterThan(2);
      Until.holds(
          "nothing of it runs any more",
          TIMEOUT,
          () -> processes.stream().noneMatch(ProcessHandle::isAlive));
    }
  }

  @Test
  void shouldRejectAWebhookWithoutMonitoring() throws Exception {
    try (Program cluster = start("--webhook", "http://127.0.0.1:1/")) {
      cluster.awaitEnd(2);
      assertThat(cluster.errors()).contains("--webhook requires --monitoring");
    }
  }

  @Test
  @Tag("long")
  void shouldAlertOnAKilledMemberWithinThirtySecondsAndResolve() throws Exception {
    RequiredProgram.prometheus().path();
    RequiredProgram.alertmanager().path();
    try (Webhook webhook = Webhook.open();
        Program cluster =
            start(
                "--monitoring",
                "--nodes",
                "3",
                "--shards",
                "1",
                "--restart-after",
                "30",
                "--webhook",
                webhook.url().toString())) {
      cluster.awaitOutput("it runs", output -> ALERTMANAGER.matcher(output).find());
      URI prometheus = found(PROMETHEUS, cluster);
      for (String name : List.of("n1", "n2", "n3")) {
        Until.holds(name + " is scraped", TIMEOUT, () -> isUp(prometheus, name));
      }
      ProcessHandle member = member(cluster, "n2");

      long killedNanos = System.nanoTime();
      assertThat(member.destroyForcibly()).isTrue();

      Until.holds(
          "the alert, in " + webhook,
          TOLD,
          () -> webhook.has("firing", "SeatkeeperNodeDown", "n2"));
      Duration told = Duration.ofNanos(System.nanoTime() - killedNanos);
      Until.holds("n2 is scraped again", RESTARTED, () -> isUp(prometheus, "n2"));
      assertThat(member(cluster, "n2").pid()).isNotEqualTo(member.pid());
      Until.holds(
          "the alert is over", TIMEOUT, () -> webhook.has("resolved", "SeatkeeperNodeDown", "n2"));
      Duration over = Duration.ofNanos(System.nanoTime() - killedNanos);
      System.out.printf("told after %d ms, over after %d ms%n", told.toMillis(), over.toMillis());
    }
  }

  private Program start(String... options) throws Exception {
    List<String> all =
        new ArrayList<>(List.of("cluster", "--port", String.valueOf(FreePort.any())));
    all.addAll(List.of(options));
    return Program.start(folder, all.toArray(String[]::new));
  }

  private static URI found(Pattern pattern, Program cluster) {
    Matcher matcher = pattern.matcher(cluster.output());
    assertThat(matcher.find()).isTrue();
    return URI.create(matcher.group(1));
  }

  private static boolean isUp(URI prometheus, String node) {
    return finds(prometheus, "up{cluster=\"local\", instance=\"" + node + "\"} == 1");
  }

  private static boolean finds(URI prometheus, String query) {
    JsonArray result =
        new JsonObject(WatchProgram.get(prometheus, "/api/v1/query", Map.of("query", query)))
            .getJsonObject("data")
            .getJsonArray("result");
    return !result.isEmpty();
  }

  private static ProcessHandle member(Program cluster, String node) {
    return cluster
        .process()
        .descendants()
        .filter(process -> commandLine(process).contains("/" + node + "/seatkeeper.yaml"))
        .findFirst()
        .orElseThrow();
  }

  /** Whole, which Java's own way to it is not when the class path is long. */
  private static String commandLine(ProcessHandle process) {
    try {
      return Files.readString(Path.of("/proc", String.valueOf(process.pid()), "cmdline"));
    } catch (IOException _) {
      return "";
    }
  }
}
