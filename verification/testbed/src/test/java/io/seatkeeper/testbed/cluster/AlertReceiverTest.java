package io.seatkeeper.testbed.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(180)
class AlertReceiverTest {
  private static final String MESSAGE =
      """
      {"version": "4", "status": "firing", "alerts": [
        {"status": "firing",
         "labels": {"alertname": "SeatkeeperNodeDown", "severity": "page"},
         "annotations": {"summary": "n2 does not answer.", "action": "Start it.",
                         "runbook_url": "docs/OPERATIONS.md#seatkeepernodedown"}},
        {"status": "resolved", "labels": {"alertname": "SeatkeeperNoLeader"},
         "annotations": {"summary": "Nobody leads."}}]}
      """;

  @Test
  void shouldReportFiringAndResolvedAlerts() throws Exception {
    try (AlertReceiver receiver = AlertReceiver.open()) {
      assertThat(post(receiver, MESSAGE)).isEqualTo(200);

      assertThat(receiver.drainAlerts())
          .containsExactly(
              "Alert SeatkeeperNodeDown (page): n2 does not answer. Start it."
                  + " See docs/OPERATIONS.md#seatkeepernodedown.",
              "Alert SeatkeeperNoLeader is over: Nobody leads.");
      assertThat(receiver.drainAlerts()).isEmpty();
    }
  }

  @Test
  void shouldRejectAnInvalidMessage() throws Exception {
    try (AlertReceiver receiver = AlertReceiver.open()) {
      assertThat(post(receiver, "{\"alerts\": [1]}")).isEqualTo(400);
      assertThat(post(receiver, "nonsense")).isEqualTo(400);

      assertThat(receiver.drainAlerts()).isEmpty();
    }
  }

  private static int post(AlertReceiver receiver, String body)
      throws IOException, InterruptedException {
    try (HttpClient client = HttpClient.newHttpClient()) {
      HttpRequest request =
          HttpRequest.newBuilder(receiver.url()).POST(BodyPublishers.ofString(body)).build();
      return client.send(request, BodyHandlers.discarding()).statusCode();
    }
  }
}
