package io.seatkeeper.testbed.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.seatkeeper.testbed.history.LinearizabilityChecker;
import io.seatkeeper.testbed.history.LinearizabilityResult;
import io.seatkeeper.testsupport.Until;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Most of each test is waiting: they run side by side. */
@Execution(ExecutionMode.CONCURRENT)
@Timeout(180)
@Tag("integration")
class OnSaleLoadRunTest {
  private static final int SEATS = 300;
  private static final int STANDING = 100;
  private static final int CROWD = 150;
  private static final long PACE_SECONDS = 3;

  @TempDir private Path folder;

  @ParameterizedTest
  @EnumSource(names = {"NONE", "OVERLOADED", "SLOW", "BROKEN_CONNECTIONS"})
  void shouldSellEverythingOnceDespiteFaults(FakeNode.Fault fault) throws Exception {
    try (FakeNode node = new FakeNode(SEATS, STANDING, fault)) {
      LoadReport report = sell(node, 60, null);

      assertThat(report.faults()).isEmpty();
      assertThat(report.ok()).isTrue();
      assertThat(report.soldOut()).isTrue();
      assertThat(report.seats()).isEqualTo(SEATS + STANDING);
      assertThat(report.sold()).isEqualTo(SEATS + STANDING);
      assertThat(report.doubleSold()).isZero();
      assertThat(report.lostAcks()).isZero();
      assertThat(report.holds()).isGreaterThanOrEqualTo(report.bookings());
      assertThat(report.attempts()).isGreaterThanOrEqualTo(report.holds());
      assertThat(report.retries() > 0).isEqualTo(fault != FakeNode.Fault.NONE);
    }
  }

  @Test
  void shouldGiveEachFanAConnectionAndSellAfterRetryAfter() throws Exception {
    try (FakeNode node = new FakeNode(SEATS, STANDING, FakeNode.Fault.CROWDED)) {
      LoadReport report = sell(crowd(node, 60));

      assertThat(report.faults()).isEmpty();
      assertThat(report.soldOut()).isTrue();
      assertThat(report.sold()).isEqualTo(SEATS + STANDING);
      assertThat(report.askedToWait()).isPositive();
      assertThat(node.connections()).isGreaterThanOrEqualTo(CROWD);
    }
  }

  @Test
  void shouldReportAStallAsAFaultAndStopBackingOffBuyers() throws Exception {
    try (FakeNode node = new FakeNode(SEATS, STANDING, FakeNode.Fault.CLOSED)) {
      long startNanos = System.nanoTime();

      LoadReport report = sell(crowd(node, 15));

      assertThat(report.ok()).isFalse();
      assertThat(report.faults()).anyMatch(fault -> fault.startsWith("nothing was sold for 1"));
      assertThat(report.longestPauseSeconds()).isBetween(14.0, 29.0);
      assertThat(report.askedToWait()).as("nobody asks before the time").isEqualTo(CROWD);
      assertThat(TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNanos))
          .as("they were told to come back after 30 s")
          .isLessThan(30);
    }
  }

  @Test
  void shouldNotMistakeALaggingNodeForALoss() throws Exception {
    try (FakeNode node = new FakeNode(SEATS, STANDING, FakeNode.Fault.NONE);
        FakeReplica replica = new FakeReplica(node)) {
      LoadReport report = sell(List.of(node.url(), replica.url()), 60, 0, null);

      assertThat(replica.requests()).isPositive();
      assertThat(report.faults()).isEmpty();
      assertThat(report.soldOut()).isTrue();
      assertThat(report.sold()).isEqualTo(SEATS + STANDING);
      assertThat(report.lostAcks()).isZero();
    }
  }

  @Test
  void shouldKeepSellingWhenANodeGoesAway() throws Exception {
    try (FakeNode node = new FakeNode(SEATS, STANDING, FakeNode.Fault.NONE);
        FakeReplica first = new FakeReplica(node);
        OnSaleLoadRun run =
            OnSaleLoadRun.open(options(List.of(first.url(), node.url()), 60, PACE_SECONDS, null))) {
      CompletableFuture<LoadReport> selling = run.start();
      Until.holds("something is sold", () -> run.progress().bookings() > 0);
      first.stop();

      LoadReport report = selling.get();

      assertThat(report.faults()).isEmpty();
      assertThat(report.soldOut()).isTrue();
      assertThat(report.sold()).isEqualTo(SEATS + STANDING);
      assertThat(report.unknown()).isZero();
    }
  }

  @Test
  void shouldDetectANodeThatSellsTwice() throws Exception {
    try (FakeNode node = new FakeNode(SEATS, 0, FakeNode.Fault.SELLS_TWICE)) {
      LoadReport report = sell(node, 60, null);

      assertThat(report.ok()).isFalse();
      assertThat(report.doubleSold()).isPositive();
      assertThat(report.lostAcks()).isPositive();
    }
  }

  @Test
  void shouldDetectANodeThatLosesBookings() throws Exception {
    try (FakeNode node = new FakeNode(SEATS, 0, FakeNode.Fault.LOSES_BOOKINGS)) {
      LoadReport report = sell(node, 60, null);

      assertThat(report.ok()).isFalse();
      assertThat(report.lostAcks()).isPositive();
    }
  }

  @Test
  void shouldStopWhenTheTimeIsUp() throws Exception {
    try (FakeNode node = new FakeNode(SEATS, 0, FakeNode.Fault.NONE)) {
      LoadReport report = sell(node, 6, 60, null);

      assertThat(report.ok()).isTrue();
      assertThat(report.soldOut()).isFalse();
      assertThat(report.sold()).isPositive().isLessThan(SEATS);
    }
  }

  @Test
  void shouldRecordEveryFansRequestsAndResponses() throws Exception {
    Path file = folder.resolve("history.jsonl");
    try (FakeNode node = new FakeNode(SEATS, STANDING, FakeNode.Fault.SLOW)) {
      LoadReport report = sell(node, 60, file);

      List<JsonObject> lines = Files.readAllLines(file).stream().map(JsonObject::new).toList();
      assertThat(lines.getFirst().getInteger("history")).isEqualTo(2);
      List<JsonObject> rest = lines.subList(1, lines.size() - 1);
      assertThat(rest).filteredOn(line -> holds(line)).hasSize((int) report.attempts());
      assertThat(rest)
          .filteredOn(line -> line.getString("operation").equals("book") && ok(line))
          .hasSize((int) report.bookings())
          .allSatisfy(line -> {
            assertThat(line.getLong("endMicros"))
                .isGreaterThanOrEqualTo(line.getLong("startMicros"));
            assertThat(line.getJsonArray("saw")).isEqualTo(line.getJsonArray("asked"));
            assertThat(line.getString("subject")).contains("-o");
          });
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"NONE", "OVERLOADED", "SLOW", "BROKEN_CONNECTIONS"})
  void shouldRecordAValidHistory(FakeNode.Fault fault) throws Exception {
    Path file = folder.resolve("history.jsonl");
    try (FakeNode node = new FakeNode(SEATS, STANDING, fault)) {
      sell(node, 60, file);

      LinearizabilityResult verdict = LinearizabilityChecker.check(List.of(file));

      assertThat(verdict.clashes()).isEmpty();
      assertThat(verdict.ok()).isTrue();
      assertThat(verdict.objects()).isEqualTo(SEATS + 1);
      assertThat(Files.readString(file)).contains("\"look\"", "\"map\"", "\"owners\"");
    }
  }

  @Test
  void shouldRecordAHistoryThatRevealsLostBookings() throws Exception {
    Path file = folder.resolve("history.jsonl");
    try (FakeNode node = new FakeNode(SEATS, 0, FakeNode.Fault.LOSES_BOOKINGS)) {
      sell(node, 60, file);

      LinearizabilityResult verdict = LinearizabilityChecker.check(List.of(file));

      assertThat(verdict.linearizable()).isFalse();
      assertThat(verdict.clashes()).anySatisfy(clash -> assertThat(clash).contains("booked A-"));
    }
  }

  @Test
  void shouldNameTheReasonWhenTheNodeIsAway() throws IOException {
    FakeNode node = new FakeNode(1, 0, FakeNode.Fault.NONE);
    node.close();

    assertThatExceptionOfType(OnSaleException.class)
        .isThrownBy(() -> sell(node, 1, null))
        .withMessageContaining("no connection to");
  }

  @Test
  void shouldRejectALiveKey() throws Exception {
    try (FakeNode node = new FakeNode(1, 0, FakeNode.Fault.NONE)) {
      OnSaleOptions options =
          new OnSaleOptions(node.url(), FakeNode.EVENT, "sk_live_x", 1, 1, 0, 1, 1, null);

      assertThatExceptionOfType(OnSaleException.class)
          .isThrownBy(() -> OnSaleLoadRun.open(options))
          .withMessageContaining("sk_test_");
    }
  }

  @Test
  void shouldNameAnUnknownEvent() throws Exception {
    try (FakeNode node = new FakeNode(1, 0, FakeNode.Fault.NONE)) {
      OnSaleOptions options =
          new OnSaleOptions(node.url(), "other", FakeNode.KEY, 1, 1, 0, 1, 1, null);

      assertThatExceptionOfType(OnSaleException.class)
          .isThrownBy(() -> OnSaleLoadRun.open(options))
          .withMessageContaining("no event other");
    }
  }

  private static boolean ok(JsonObject line) {
    return line.getString("outcome").equals("ok");
  }

  private static boolean holds(JsonObject line) {
    return List.of("hold", "best").contains(line.getString("operation"));
  }

  private static LoadReport sell(FakeNode node, long seconds, @Nullable Path history)
      throws Exception {
    return sell(node, seconds, 0, history);
  }

  private static LoadReport sell(
      FakeNode node, long seconds, long paceSeconds, @Nullable Path history) throws Exception {
    return sell(List.of(node.url()), seconds, paceSeconds, history);
  }

  private static LoadReport sell(
      List<URI> urls, long seconds, long paceSeconds, @Nullable Path history) throws Exception {
    return sell(options(urls, seconds, paceSeconds, history));
  }

  private static LoadReport sell(OnSaleOptions options) throws Exception {
    try (OnSaleLoadRun run = OnSaleLoadRun.open(options)) {
      return run.run();
    }
  }

  /** Fans with a connection each. */
  private static OnSaleOptions crowd(FakeNode node, long seconds) {
    return new OnSaleOptions(
        node.url(),
        FakeNode.EVENT,
        FakeNode.KEY,
        CROWD,
        seconds,
        0,
        OnSaleOptions.ONE_EACH,
        1,
        null);
  }

  private static OnSaleOptions options(
      List<URI> urls, long seconds, long paceSeconds, @Nullable Path history) {
    return new OnSaleOptions(
        urls, FakeNode.EVENT, FakeNode.KEY, 200, seconds, paceSeconds, 32, 1, history);
  }
}
