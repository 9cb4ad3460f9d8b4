package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.testsupport.RequiredProgram;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated
@Tag("long")
@Timeout(400)
class ScaleBenchTest {
  private static final String FIGURE = " -?[\\d,.]+( \\(.+?\\))?†? \\|";

  @TempDir private Path folder;

  @Test
  void shouldMeasureTheBusiestNodeAndAllNodes() throws Exception {
    RequiredProgram.haproxy().path();
    try (Program bench = Program.start(folder, "bench", "report", "--quick", "scale")) {
      bench.awaitEnd(0, Duration.ofMinutes(6));

      assertThat(bench.output()).containsPattern("(?m)^\\| 3 nodes \\|" + FIGURE.repeat(2) + "$");
    }
  }
}
