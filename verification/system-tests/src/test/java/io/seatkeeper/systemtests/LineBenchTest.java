package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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
            "500")) {
      assertThat(bench.process().waitFor(2, TimeUnit.MINUTES)).isTrue();

      String rate = "[1-9][\\d,]*";
      assertThat(bench.output())
          .containsPattern("joins: " + rate + " a second .* the bare handler " + rate)
          .containsPattern("looks: " + rate + " a second .* the bare handler " + rate);
      Matcher growth =
          Pattern.compile("(\\d+) people who joined .* and (\\d+) entries")
              .matcher(bench.output().replace(",", ""));
      assertThat(growth.find()).isTrue();
      long people = Long.parseLong(growth.group(1));
      assertThat(people).isGreaterThanOrEqualTo(500);
      assertThat(Long.parseLong(growth.group(2))).isBetween(1L, people);
    }
  }
}
