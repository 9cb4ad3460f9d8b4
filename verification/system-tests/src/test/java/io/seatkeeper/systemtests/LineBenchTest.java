package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** People join the line of a real node and look at it, beside the bare handler. */
@Isolated
@Tag("long")
@Timeout(180)
class LineBenchTest {
  @TempDir private Path folder;

  @Test
  void shouldMeasureJoinsAndLooksAtBothServers() throws Exception {
    try (Program bench =
        Program.start(
            folder,
            "bench",
            "line",
            "--clients",
            "50",
            "--warm",
            "1",
            "--seconds",
            "1",
            "--windows",
            "1",
            "--people",
            "500",
            "--json")) {
      assertThat(bench.process().waitFor(2, TimeUnit.MINUTES)).isTrue();

      // On the tests' class path the log's library says something first.
      JsonObject figures = new JsonObject(bench.output().lines().toList().getLast());
      assertThat(figures.getJsonObject("joins").getLong("perSecond")).isPositive();
      assertThat(figures.getJsonObject("joins").getLong("barePerSecond")).isPositive();
      assertThat(figures.getJsonObject("looks").getDouble("share")).isPositive();
      assertThat(figures.getLong("people")).isGreaterThanOrEqualTo(500);
      assertThat(figures.getLong("logEntries")).isBetween(1L, figures.getLong("people"));
    }
  }
}
