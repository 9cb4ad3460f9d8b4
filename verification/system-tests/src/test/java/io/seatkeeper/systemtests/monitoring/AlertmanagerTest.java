package io.seatkeeper.systemtests.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.testsupport.ProgramRun;
import io.seatkeeper.testsupport.RequiredProgram;
import io.seatkeeper.testsupport.Until;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Alertmanager's file: what amtool says of it, and where the real one sends alerts. */
@Timeout(180)
class AlertmanagerTest {
  private static final URI PAGES = URI.create("http://127.0.0.1:9/pages");
  private static final URI TICKETS = URI.create("http://127.0.0.1:9/tickets");
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  @TempDir private Path folder;

  @Test
  void shouldBeAValidAlertmanagerConfiguration() throws Exception {
    ProgramRun result = check(copy().sendTo(PAGES, TICKETS));

    assertThat(result.succeeded()).as(result.output()).isTrue();
    assertThat(result.output()).contains("4 inhibit rules", "2 receivers");
  }

  @Test
  void shouldRejectAnInvalidConfiguration() throws Exception {
    ProgramRun result =
        check(copy().sendTo(PAGES, TICKETS).change("alertmanager.yml", "name: page", "name: pag"));

    assertThat(result.succeeded()).isFalse();
    assertThat(result.output()).contains("undefined receiver \"page\"");
  }

  @Test
  void shouldRejectAConfigurationWithoutReceiverUrls() throws Exception {
    ProgramRun result = check(copy());

    assertThat(result.succeeded()).isFalse();
    assertThat(result.output()).contains("unsupported scheme");
  }

  @Test
  void shouldRouteEachAlertBySeverity() throws Exception {
    Path file = copy().sendTo(PAGES, TICKETS).file("alertmanager.yml");
    for (AlertRule alert : AlertRule.alerts()) {
      ProgramRun result =
          RequiredProgram.amtool()
              .run(
                  "config",
                  "routes",
                  "test",
                  "--config.file=" + file,
                  "--verify.receivers=" + alert.severity(),
                  "alertname=" + alert.name(),
                  "severity=" + alert.severity());

      assertThat(result.succeeded()).as("%s: %s", alert.name(), result.output()).isTrue();
    }
  }

  @Test
  void shouldPageForALostNodeAndInhibitItsConsequences() throws Exception {
    try (Webhook pages = Webhook.open();
        Webhook tickets = Webhook.open()) {
      MonitoringFolder files = copy().sendTo(pages.url(), tickets.url());
      int port = FreePort.any();
      try (WatchProgram alertmanager =
          WatchProgram.start(
              RequiredProgram.alertmanager(),
              folder.resolve("log"),
              port,
              "--config.file=" + files.file("alertmanager.yml"),
              "--storage.path=" + folder.resolve("data"),
              "--cluster.listen-address=")) {
        alertmanager.post(
            "/api/v2/alerts",
            new JsonArray()
                .add(alert("SeatkeeperNodeDown", "page", "n2"))
                .add(alert("SeatkeeperReplicaLagging", "ticket", "n2"))
                .add(alert("SeatkeeperReplicaLagging", "ticket", "n3"))
                .encode());

        Until.holds("a page", TIMEOUT, () -> pages.has("firing", "SeatkeeperNodeDown", "n2"));
        assertThat(isInhibited(alertmanager, "SeatkeeperReplicaLagging", "n2")).isTrue();
        assertThat(isInhibited(alertmanager, "SeatkeeperReplicaLagging", "n3")).isFalse();
        assertThat(pages.has("firing", "SeatkeeperReplicaLagging", "n3")).isFalse();
      }
    }
  }

  private static JsonObject alert(String name, String severity, String node) {
    return new JsonObject()
        .put(
            "labels",
            JsonObject.of("alertname", name, "severity", severity, "cluster", "main", "node", node))
        .put("annotations", JsonObject.of("summary", name + " of " + node));
  }

  private static boolean isInhibited(WatchProgram alertmanager, String name, String node) {
    for (Object each : new JsonArray(alertmanager.get("/api/v2/alerts", Map.of()))) {
      JsonObject alert = (JsonObject) each;
      JsonObject labels = alert.getJsonObject("labels");
      if (name.equals(labels.getString("alertname")) && node.equals(labels.getString("node"))) {
        return !alert.getJsonObject("status").getJsonArray("inhibitedBy").isEmpty();
      }
    }
    throw new AssertionError("no alert " + name + " of " + node);
  }

  private MonitoringFolder copy() throws Exception {
    return MonitoringFolder.copy(folder.resolve("monitoring"));
  }

  private static ProgramRun check(MonitoringFolder of) throws Exception {
    return RequiredProgram.amtool().run("check-config", of.file("alertmanager.yml").toString());
  }
}
