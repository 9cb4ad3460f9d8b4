package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.testsupport.Repository;
import io.seatkeeper.testsupport.RequiredProgram;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The operators' load test, run by k6 against a node. */
class K6ScenarioTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(90);
  private static final int SCRIPT_ERROR = 107;
  private static final int ABORTED = 108;
  private static final int THRESHOLD_CROSSED = 99;

  @TempDir private Path folder;

  @Test
  void shouldCountThePurchasesThatTheNodeHasCaptured() throws Exception {
    try (TestServer server = TestServer.start(folder.resolve("data"))) {
      TestShop.open(server, "gala");

      try (Program k6 = k6(server, server.publicKey(), "gala")) {
        k6.awaitEnd(0, TIMEOUT);
      }

      JsonObject metrics = new JsonObject(Files.readString(summary())).getJsonObject("metrics");
      assertThat(server.get("/v1/events/gala/orders?state=captured").list("items"))
          .isNotEmpty()
          .hasSize(metrics.getJsonObject("purchases").getInteger("count"));
    }
  }

  @Test
  void shouldFailWhenPurchasesFail() throws Exception {
    try (TestServer server = TestServer.start(folder.resolve("data"))) {
      TestShop.open(server, "gala").pause();

      try (Program k6 = k6(server, server.publicKey(), "gala")) {
        k6.awaitEnd(THRESHOLD_CROSSED, TIMEOUT);
      }
    }
  }

  @Test
  void shouldStopAtOnceForAnUnknownEvent() throws Exception {
    try (TestServer server = TestServer.start(folder.resolve("data"));
        Program k6 = k6(server, server.publicKey(), "typo")) {
      k6.awaitEnd(ABORTED, TIMEOUT);
    }
  }

  @Test
  void shouldRejectALiveKey() throws Exception {
    try (TestServer server = TestServer.start(folder.resolve("data"));
        Program k6 = k6(server, server.publicKey().replace("_test_", "_live_"), "gala")) {
      k6.awaitEnd(SCRIPT_ERROR, TIMEOUT);
    }
  }

  private Path summary() {
    return folder.resolve("summary.json");
  }

  private Program k6(TestServer server, String key, String event) throws IOException {
    List<String> command = new ArrayList<>(List.of(RequiredProgram.k6().path().toString(), "run"));
    command.addAll(List.of("--no-usage-report", "--address=", "--summary-export=" + summary()));
    for (String setting :
        List.of(
            "URL=http://127.0.0.1:" + server.port(),
            "KEY=" + key,
            "EVENT=" + event,
            "CLIENTS=1",
            "SEATS=1",
            "PURCHASES=5",
            "P99_MILLIS=60000")) {
      command.add("--env=" + setting);
    }
    return Program.run(command, folder, Repository.path("deploy/k6/purchase.js").toString());
  }
}
