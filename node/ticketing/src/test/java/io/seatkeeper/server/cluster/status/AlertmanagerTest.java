package io.seatkeeper.server.cluster.status;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.cluster.status.ClusterResponses.Alert;
import io.seatkeeper.server.cluster.status.ClusterResponses.Alerts;
import io.seatkeeper.testsupport.Until;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What is asked of an Alertmanager, and what is made of answers that none would give. */
@Timeout(180)
class AlertmanagerTest {
  private final AtomicInteger asked = new AtomicInteger();
  private volatile int status = 200;
  private volatile byte[] body = "[]".getBytes(UTF_8);
  private volatile String question = "";
  private HttpServer server;
  private Alertmanager alertmanager;

  @BeforeEach
  void start() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          asked.incrementAndGet();
          question = exchange.getRequestURI().toString();
          byte[] answer = body;
          exchange.sendResponseHeaders(status, answer.length);
          try (OutputStream out = exchange.getResponseBody()) {
            out.write(answer);
          }
        });
    server.start();
    alertmanager = new Alertmanager(URI.create(address() + "/alerts/"), TimeSource.SYSTEM);
  }

  @AfterEach
  void stop() {
    alertmanager.close();
    server.stop(0);
  }

  private String address() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  private static String alert(String name, String severity, String more) {
    return """
    {"labels":{"alertname":"%s","severity":"%s","shard":"s1"},"startsAt":"2026-11-30T20:00:00.000Z",
     "endsAt":"2026-11-30T20:05:00.000Z","fingerprint":"x","status":{"state":"active"},
     "annotations":{%s}}
    """
        .formatted(name, severity, more);
  }

  private void says(String json) {
    body = json.getBytes(UTF_8);
  }

  @Test
  void shouldRequestFiringAlertsBelowTheConfiguredPath() {
    Alerts alerts = alertmanager.alerts();

    assertThat(question)
        .isEqualTo("/alerts/api/v2/alerts?active=true&silenced=false&inhibited=false");
    assertThat(alerts.reachable()).isTrue();
    assertThat(alerts.alerts()).isEmpty();
    assertThat(alerts.ageMillis()).isBetween(0L, 60_000L);
  }

  @Test
  void shouldShowTheWorstFirstWithItsRunbook() {
    says(
        "["
            + alert("SlowDisk", "warning", "\"summary\":\"Slow.\",\"runbook_url\":\"javascript:x\"")
            + ","
            + alert(
                "NoLeader",
                "critical",
                "\"summary\":\"Nobody leads s1.\",\"runbook_url\":\"https://wiki.example/1\"")
            + "]");

    Alerts alerts = alertmanager.alerts();

    assertThat(alerts.alerts()).extracting(Alert::name).containsExactly("NoLeader", "SlowDisk");
    Alert first = alerts.alerts().getFirst();
    assertThat(first.summary()).isEqualTo("Nobody leads s1.");
    assertThat(first.since()).isEqualTo("2026-11-30T20:00:00.000Z");
    assertThat(first.runbook()).isEqualTo("https://wiki.example/1");
    assertThat(first.labels()).containsExactly("shard=s1");
    assertThat(alerts.alerts().getLast().runbook()).isNull();
  }

  @Test
  void shouldShareOneRequestAmongManyViewers() {
    for (int look = 0; look < 20; look++) {
      alertmanager.alerts();
    }

    assertThat(asked.get()).isLessThan(20);
  }

  @Test
  void shouldListABoundedNumberAndCountTheRest() {
    says("[" + (alert("A", "info", "") + ",").repeat(129) + alert("B", "critical", "") + "]");

    Alerts alerts = alertmanager.alerts();

    assertThat(alerts.alerts()).hasSize(100).first().extracting(Alert::name).isEqualTo("B");
    assertThat(alerts.more()).isEqualTo(30);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "{}", "<html>", "[1]", "[{\"labels\":7}]", "["})
  void shouldReportAResponseThatIsNotFromAlertmanager(String answer) {
    says(answer);

    Alerts alerts = alertmanager.alerts();

    assertThat(alerts.reachable()).isFalse();
    assertThat(alerts.failure()).isEqualTo("Its response does not match Alertmanager's API v2.");
    assertThat(alerts.ageMillis()).isNull();
  }

  @Test
  void shouldLimitTheResponseSize() {
    body = new byte[(1 << 20) + 1];

    Alerts alerts = alertmanager.alerts();

    assertThat(alerts.reachable()).isFalse();
    assertThat(alerts.failure()).startsWith("It did not respond: ");
  }

  @Test
  void shouldReportAnErrorResponseInsteadOfAlerts() {
    status = 503;

    assertThat(alertmanager.alerts().failure()).isEqualTo("It responded with status 503.");
  }

  @Test
  void shouldKeepTheLastAlertsWithTheirAge() {
    says("[" + alert("NoLeader", "critical", "") + "]");
    alertmanager.alerts();
    server.stop(0);

    Alerts[] last = {alertmanager.alerts()};
    Until.holds(
        "it is said not to answer",
        Duration.ofSeconds(30),
        () -> {
          last[0] = alertmanager.alerts();
          return !last[0].reachable();
        });

    assertThat(last[0].failure()).startsWith("It did not respond: ");
    assertThat(last[0].alerts()).extracting(Alert::name).containsExactly("NoLeader");
    assertThat(last[0].ageMillis()).isGreaterThan(2_000);
  }

  @Test
  void shouldReportThatNoneIsConfigured() {
    try (Alertmanager none = new Alertmanager(null, TimeSource.SYSTEM)) {
      Alerts alerts = none.alerts();

      assertThat(alerts.source()).isNull();
      assertThat(alerts.alerts()).isEmpty();
    }
  }
}
