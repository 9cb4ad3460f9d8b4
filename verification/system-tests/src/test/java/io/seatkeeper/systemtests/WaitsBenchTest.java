package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated
@Tag("long")
@Timeout(300)
class WaitsBenchTest {
  private static final List<String> ROWS =
      List.of(
          "first start",
          "the sale, until its last email",
          "box office: orders",
          "search: an address",
          "settlement: the event",
          "export: orders.xlsx",
          "tickets: PDF",
          "a purchase, until its email",
          "check-in: updating the list",
          "import: guests, until searchable",
          "command: admin backup",
          "restart");

  @TempDir private Path folder;

  @Test
  void shouldTimeEachKindOfWaitAtBothSizes() throws Exception {
    try (Program bench = Program.start(folder, "bench", "waits", "--quick")) {
      bench.awaitEnd(0, Duration.ofMinutes(4));

      assertThat(bench.output()).containsPattern("10 orders +100 orders");
      assertThat(ROWS)
          .allSatisfy(
              row -> assertThat(bench.output()).containsPattern(row + " +[\\d,.]+".repeat(8)));
    }
  }
}
