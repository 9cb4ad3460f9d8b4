package io.seatkeeper.server.warmup;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.telemetry.CapturedLog;
import io.seatkeeper.testsupport.Until;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.apache.ratis.metrics.MetricRegistries;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated
@Tag("integration")
class ScratchRoundTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  @TempDir private Path folder;

  @Test
  void shouldBuyOverEveryKindOfPortAndLeaveNoTrace() {
    try (TestServer real = TestServer.start(folder.resolve("data"));
        CapturedLog log = new CapturedLog()) {
      long hash = real.contentHash();
      int registries = MetricRegistries.global().getMetricRegistries().size();
      ClusterShape shape =
          new ClusterShape(real.server().config(), 3, 2, EnumSet.allOf(ClusterShape.Trait.class));

      ScratchRound round = ScratchRound.start(shape, folder.resolve("scratch"), 300);
      Until.holds("the round is over", TIMEOUT, round::isOver);

      assertThat(round.failure()).isNull();
      assertThat(round.errors()).isEmpty();
      assertThat(round.purchases()).isGreaterThan(150);
      assertThat(folder.resolve("scratch")).doesNotExist();
      assertThat(real.contentHash()).isEqualTo(hash);
      assertThat(real.get("/metrics").body()).doesNotContain("sale-0");
      assertThat(log.text()).doesNotContain("scratch", "sale-0", "is open at", "has stopped");
      assertThat(MetricRegistries.global().getMetricRegistries()).hasSize(registries);
      Until.holds(
          "its threads have ended",
          TIMEOUT,
          () ->
              Thread.getAllStackTraces().keySet().stream().noneMatch(ScratchRoundTest::isScratch));
    }
  }

  /** Ratis has a fixed number of timer threads for the whole process. */
  private static boolean isScratch(Thread thread) {
    return thread.getContextClassLoader() instanceof ScratchLogFilter.Mark
        && !thread.getName().startsWith("timer");
  }

  @Test
  void shouldShowNoKeyToOtherLocalUsers() throws Exception {
    ClusterShape shape = new ClusterShape(TestServer.config(folder), 0, 1, Set.of());
    try (ScratchCluster cluster = new ScratchCluster(shape, folder.resolve("scratch"), _ -> {})) {
      cluster.start(() -> false);
      ScratchConnection stranger = cluster.connectionFor(0);

      assertThat(stranger.send("GET", "/e/sale-0", List.of(), "").status()).isEqualTo(404);
      assertThat(stranger.send("GET", "/v1/events", List.of(), "").status()).isEqualTo(401);
      assertThat(
              stranger
                  .send("GET", "/e/sale-0", List.of("cookie", cluster.pageCookie()), "")
                  .status())
          .isEqualTo(200);
      stranger.disconnect();
    }
  }

  @Test
  void shouldDeleteTheLeftoversOfACrash() throws IOException {
    Path left = Files.createDirectories(folder.resolve(WarmUpTask.FOLDER).resolve("n1"));
    try (TestServer real = TestServer.start(folder);
        var _ = WarmUpTask.start(real.server(), false)) {
      assertThat(left).doesNotExist();
    }
  }

  @Test
  void shouldFitARoundIntoHalfOfTheFreeHeap() {
    ClusterShape shape = new ClusterShape(TestServer.config(folder), 3, 1, Set.of());

    assertThat(shape.purchasesPerRound(100L << 20)).isZero();
    assertThat(shape.purchasesPerRound(256L << 20)).isBetween(1_000, 5_000);
    assertThat(shape.purchasesPerRound(8L << 30)).isEqualTo(10_000);
  }
}
