package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.server.http.TestHouse;
import io.seatkeeper.testbed.cluster.KeysFile;
import io.seatkeeper.testbed.load.EventSetup;
import io.seatkeeper.testsupport.Repository;
import io.seatkeeper.testsupport.RequiredProgram;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** An operator's rehearsal: {@code onsale} with 8,000 fans against {@code cluster}, via HAProxy. */
@Isolated
@Tag("long")
@Timeout(600)
class CrowdSaleTest {
  private static final TestHouse HOUSE = new TestHouse(89, 100, 0, 0, 0);
  private static final List<String> ONSALE =
      List.of(
          Repository.path("seatkeeper").toString(),
          "onsale",
          "--fans",
          "8000",
          "--connections",
          "8000",
          "--seconds",
          "40");
  private static final int SALES = 5;

  @TempDir private Path folder;

  @Test
  void shouldSellOutToACrowdFiveTimesInARow() throws Exception {
    RequiredProgram.haproxy().path();
    Path data = folder.resolve("data");
    String port = String.valueOf(FreePort.any());
    URI front = URI.create("http://127.0.0.1:" + port);
    try (Program cluster =
        Program.start(
            folder.resolve("cluster"), "cluster", "--port", port, "--data", data.toString())) {
      cluster.awaitOutput("the cluster is ready", said -> said.contains("The keys are in"));
      String key = KeysFile.secretKey(data.resolve("keys"));
      try (EventSetup setup = new EventSetup(front, key)) {
        setup.importDrawing("house", HOUSE.drawing());
        for (int sale = 1; sale <= SALES; sale++) {
          setup.createEvent("a" + sale, "house", "First night");
          setup.createEvent("b" + sale, "house", "Second night");

          JsonObject report = sell(front, key, "a" + sale + ",b" + sale);

          assertThat(report.getLong("sold")).as("%s", report).isEqualTo(2 * HOUSE.places());
        }
      }
      assertThat(Files.readString(data.resolve("haproxy.log")))
          .doesNotContain("no server available");
    }
  }

  /** The fans go home after 40 s, sold out or not. */
  private JsonObject sell(URI front, String key, String events) throws Exception {
    Path json = folder.resolve(events + ".json");
    String[] arguments = {
      "--url", front.toString(), "--key", key, "--event", events, "--json", json.toString()
    };
    try (Program fans = Program.run(ONSALE, folder.resolve(events), arguments)) {
      fans.awaitEnd(0, Duration.ofMinutes(3));
      System.out.println(fans.output());
    }
    return new JsonObject(Files.readString(json));
  }
}
