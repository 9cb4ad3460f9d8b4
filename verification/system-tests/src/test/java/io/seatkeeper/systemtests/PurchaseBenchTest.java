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
class PurchaseBenchTest {
  private static final String NUMBER = " +[\\d,.]+";

  @TempDir private Path folder;

  @Test
  void shouldCompletePurchasesOnEachSystem() throws Exception {
    RequiredProgram.postgres().path();
    RequiredProgram.haproxy().path();
    try (Program bench =
        Program.start(folder, "bench", "purchase", "--purchases=100", "--turns=1", "--warm=1")) {
      bench.awaitEnd(0, Duration.ofMinutes(6));

      assertThat(bench.output())
          .containsPattern("postgres" + NUMBER.repeat(2))
          .containsPattern("postgres3" + NUMBER.repeat(2))
          .containsPattern("seatkeeper1" + NUMBER.repeat(4))
          .containsPattern("haproxy3" + NUMBER.repeat(4))
          .containsPattern("gateway3" + NUMBER.repeat(4))
          .containsPattern("service1" + NUMBER.repeat(3))
          .containsPattern("service3" + NUMBER.repeat(3));
    }
  }

  @Test
  void shouldPayForBothWorkloadsWithoutFetchingTickets() throws Exception {
    RequiredProgram.postgres().path();
    try (Program bench =
        Program.start(
            folder,
            "bench",
            "purchase",
            "--system=postgres,service1,seatkeeper1",
            "--workload=random,best",
            "--paid-only",
            "--purchases=100",
            "--turns=1",
            "--warm=0")) {
      bench.awaitEnd(0, Duration.ofMinutes(3));

      assertThat(bench.output())
          .contains("Random seats", "Best available seats", "seatkeeper1 against postgres")
          .containsPattern("start" + NUMBER.repeat(2))
          .doesNotContain("tickets");
    }
  }

  @Test
  void shouldMakeTheSamePurchasesWithPgbench() throws Exception {
    RequiredProgram.postgres().path();
    try (Program bench =
        Program.start(folder, "bench", "pgbench", "--purchases=100", "--turns=1")) {
      bench.awaitEnd(0, Duration.ofMinutes(3));
      assertThat(bench.output())
          .containsPattern("own" + NUMBER.repeat(3))
          .containsPattern("pgbench" + NUMBER.repeat(3));
    }
  }

  @Test
  void shouldCompareAScheduledSalesFirstPurchasesWithLaterOnes() throws Exception {
    try (Program bench =
        Program.start(
            folder,
            "bench",
            "opening",
            "--no-warm-up",
            "--purchases=50",
            "--turns=1",
            "--warm=0")) {
      bench.awaitEnd(0, Duration.ofMinutes(3));

      assertThat(bench.output())
          .containsPattern("First 50 purchases against the warm rate.*:" + NUMBER);
    }
  }
}
