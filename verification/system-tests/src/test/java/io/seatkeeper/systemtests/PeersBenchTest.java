package io.seatkeeper.systemtests;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.testsupport.RequiredProgram;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** What people would build instead, beside real nodes: every system does every kind of work. */
@Isolated
@Tag("long")
@Timeout(300)
class PeersBenchTest {
  private static final Duration PATIENCE = Duration.ofMinutes(4);
  private static final List<String> WORKS =
      List.of("random2", "bestAvailable2", "fight20", "soldOut", "echo");
  private static final List<String> SYSTEMS =
      List.of("postgres", "postgres3", "redis", "seatkeeper1", "seatkeeper3", "bare");

  @TempDir private Path folder;

  @Test
  void shouldMeasureEachSystemWithEachWork() throws Exception {
    RequiredProgram.postgres().path();
    RequiredProgram.redis().path();
    Path figures = folder.resolve("figures.json");
    try (Program bench =
        Program.start(
            folder,
            "bench",
            "peers",
            "--work",
            String.join(",", WORKS),
            "--clients",
            "20",
            "--warm",
            "0",
            "--seconds",
            "1",
            "--windows",
            "1",
            "--json",
            figures.toString())) {
      bench.awaitEnd(0, PATIENCE);

      assertThat(bench.output()).contains("seatkeeper1", "small writes a second durable");
      List<JsonObject> results =
          new JsonObject(Files.readString(figures, UTF_8))
              .getJsonArray("results").stream().map(JsonObject.class::cast).toList();
      assertThat(results)
          .extracting(result -> result.getString("work") + " " + result.getString("system"))
          .containsExactlyInAnyOrderElementsOf(everything());
      assertThat(results)
          .allSatisfy(
              result -> {
                assertThat(result.getInteger("clients")).isEqualTo(20);
                assertThat(result.getDouble("perSecond")).isPositive();
                assertThat(result.getDouble("p99Ms"))
                    .isGreaterThanOrEqualTo(result.getDouble("p50Ms"));
              });
      assertThat(results)
          .filteredOn(result -> result.getString("work").equals("random2"))
          .filteredOn(result -> result.getDouble("entryCpuMs", 0.0) > 0)
          .allSatisfy(result -> assertThat(result.getDouble("entryRequests")).isPositive())
          .extracting(result -> result.getString("system"))
          .containsExactly("seatkeeper1", "seatkeeper3");
    }
  }

  private static List<String> everything() {
    return WORKS.stream().flatMap(PeersBenchTest::byAll).toList();
  }

  private static Stream<String> byAll(String work) {
    return SYSTEMS.stream().map(system -> work + " " + system);
  }
}
