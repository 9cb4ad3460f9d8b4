package io.seatkeeper.testbed.harness;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.server.cli.NodeProcess;
import io.seatkeeper.testbed.load.EventSetup;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;

/** A running standalone node and the secret key of its workspace. */
public record BenchNode(NodeProcess process, String secretKey) {
  public EventSetup openSetup() {
    return new EventSetup(process.url(), secretKey);
  }

  public String scrapeMetrics(HttpClient client) throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(process.url().resolve("/metrics"))
            .timeout(Duration.ofSeconds(10))
            .build();
    return client.send(request, BodyHandlers.ofString(UTF_8)).body();
  }
}
