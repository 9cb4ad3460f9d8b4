package io.seatkeeper.systemtests;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.testsupport.RequiredProgram;
import io.seatkeeper.testsupport.TestSeed;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * A short rehearsal as an operator runs it. {@code -Dseatkeeper.seed} repeats another one's faults,
 * {@code -Dseconds} makes it longer.
 */
@Isolated
@Timeout(300)
class RehearsalTest {
  private static final long SEED = TestSeed.first();
  private static final long SECONDS = Long.getLong("seconds", 40);
  private static final Duration TIMEOUT = Duration.ofSeconds(SECONDS + 220);

  /** What a process ends with that SIGTERM has told to. */
  private static final int TERMINATED = 143;

  private static final Path MOUNTS = Path.of("/proc/self/mounts");

  /** With a fault that takes longest in it, recovery on a busy machine included. */
  private static final long SECONDS_A_FAULT = 12;

  @TempDir private Path folder;

  @Test
  void shouldKeepEveryInvariantUnderNodeFaults() throws Exception {
    Path json = folder.resolve("out.json");
    Path data = folder.resolve("data");

    try (Program rehearsal =
        Program.start(
            folder.resolve("said"),
            "rehearse",
            "--nodes",
            "3",
            "--seconds",
            String.valueOf(SECONDS),
            "--seed",
            String.valueOf(SEED),
            "--least-faults",
            String.valueOf(SECONDS / SECONDS_A_FAULT),
            "--faults",
            "kill,pause,cut,clock,disk,add-shard",
            "--data",
            data.toString(),
            "--json",
            json.toString())) {
      rehearsal.awaitEnd(0, TIMEOUT);
      assertNothingIsLeft(rehearsal, data);
    }

    JsonObject report = new JsonObject(Files.readString(json, UTF_8));
    assertThat(report.fieldNames())
        .startsWith(
            "ok",
            "faults",
            "doubleSold",
            "lostAcks",
            "linearizable",
            "worstGapMs",
            "soldPerSecond",
            "seed");
    assertThat(report.getBoolean("ok")).isTrue();
    assertThat(report.getLong("doubleSold")).isZero();
    assertThat(report.getLong("lostAcks")).isZero();
    assertThat(report.getBoolean("linearizable")).isTrue();
    assertThat(report.getLong("seed")).isEqualTo(SEED);
    assertThat(report.getLong("faults")).isGreaterThanOrEqualTo(SECONDS / SECONDS_A_FAULT);
    assertThat(report.getDouble("soldPerSecond")).isPositive();
    assertLeftOutOnlyWhatIsMissing(report.getJsonArray("leftOut"));
    assertThat(Files.readString(folder.resolve("rehearsal.html"), UTF_8))
        .contains("Every promise was kept", "<svg", "</html>");
  }

  @Test
  @Tag("long")
  void shouldAccountForAllMoneyUnderPaymentFaults() throws Exception {
    Path json = folder.resolve("out.json");

    try (Program rehearsal =
        Program.start(
            folder.resolve("said"),
            "rehearse",
            "--seconds",
            String.valueOf(SECONDS),
            "--seed",
            String.valueOf(SEED),
            "--faults",
            "payment",
            "--json",
            json.toString())) {
      rehearsal.awaitEnd(0, TIMEOUT);
    }

    JsonObject money = new JsonObject(Files.readString(json, UTF_8)).getJsonObject("money");
    assertThat(money.getJsonArray("faults")).isEmpty();
    assertThat(money.getInteger("paid")).isPositive().isLessThan(money.getInteger("orders"));
  }

  @Test
  @Tag("long")
  void shouldLeaveNothingBehindWhenTerminated() throws Exception {
    Path data = folder.resolve("data");
    try (Program rehearsal =
        Program.start(folder.resolve("said"), "rehearse", "--data", data.toString())) {
      rehearsal.awaitOutput("a fault", said -> said.contains(" sold  n"));

      rehearsal.process().destroy();

      rehearsal.awaitEnd(TERMINATED, Duration.ofSeconds(60));
      assertNothingIsLeft(rehearsal, data);
    }
  }

  private static void assertNothingIsLeft(Program rehearsal, Path data) throws Exception {
    assertThat(ProcessHandle.allProcesses().map(each -> each.info().commandLine().orElse("")))
        .noneMatch(command -> command.contains(data.toString()));
    if (Files.isReadable(MOUNTS)) {
      assertThat(Files.readString(MOUNTS, UTF_8)).doesNotContain(data.toString());
    }
    Path namespaces = Path.of("/run/netns");
    if (Files.isDirectory(namespaces)) {
      try (var all = Files.list(namespaces)) {
        assertThat(all.map(each -> String.valueOf(each.getFileName())))
            .noneMatch(name -> name.startsWith("skn" + rehearsal.process().pid() + "x"));
      }
    }
  }

  /** Where every program must be there, every fault must be possible. */
  private static void assertLeftOutOnlyWhatIsMissing(JsonArray leftOut) {
    if ("true".equals(System.getenv(RequiredProgram.REQUIRE))) {
      assertThat(leftOut.encode()).isEqualTo("[]");
    }
  }
}
