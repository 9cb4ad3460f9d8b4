package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.testsupport.RequiredProgram;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Runs {@code bench peers}, which compares real nodes with the databases that others sell from. */
@Isolated
@Tag("long")
@Timeout(300)
class PeersBenchTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(4);
  private static final List<String> SYSTEMS =
      List.of("postgres", "postgres3", "redis", "seatkeeper1", "seatkeeper3");

  @TempDir private Path folder;

  @Test
  void shouldMeasureEachSystem() throws Exception {
    RequiredProgram.postgres().path();
    RequiredProgram.redis().path();
    try (Program bench =
        Program.start(
            folder,
            "bench",
            "peers",
            "--clients",
            "20",
            "--warm",
            "0",
            "--seconds",
            "1",
            "--windows",
            "1")) {
      bench.awaitEnd(0, TIMEOUT);

      assertThat(bench.output()).contains("20 clients", "fsyncs per second");
      for (String system : SYSTEMS) {
        assertThat(bench.output()).containsPattern("(?m)^  " + system + " +[1-9][\\d,]* ");
      }
      assertThat(bench.output().lines().filter(line -> line.endsWith("thread switches")))
          .extracting(line -> line.strip().split(" ", -1)[0])
          .containsExactly("seatkeeper1", "seatkeeper3");
    }
  }
}
