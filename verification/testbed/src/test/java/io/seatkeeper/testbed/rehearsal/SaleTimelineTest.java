package io.seatkeeper.testbed.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.seatkeeper.testbed.rehearsal.SaleTimeline.Gap;
import io.seatkeeper.testbed.rehearsal.SaleTimeline.TimedRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SaleTimelineTest {
  @TempDir private Path folder;

  @Test
  void shouldCountTheLongestTimeBetweenAcknowledgements() {
    SaleTimeline timeline =
        new SaleTimeline(
            List.of(hold(0, 100), hold(50, 900), booking(800, 3_000), hold(3_000, 3_100)));

    assertThat(timeline.longestGap(0, 3_100)).isEqualTo(new Gap(900, 3_000));
  }

  @Test
  void shouldNotCountTimeWithoutRequests() {
    SaleTimeline timeline =
        new SaleTimeline(List.of(hold(0, 100), hold(5_000, 5_400), hold(5_400, 5_500)));

    assertThat(timeline.longestGap(0, 5_500)).isEqualTo(new Gap(5_000, 5_400));
  }

  @Test
  void shouldCountRejectedRequestsAsDemandButNotAsAcknowledged() {
    SaleTimeline timeline =
        new SaleTimeline(List.of(hold(0, 100), rejected(1_000, 1_010), hold(4_000, 4_100)));

    assertThat(timeline.longestGap(0, 4_100)).isEqualTo(new Gap(1_000, 4_100));
  }

  @Test
  void shouldCountTheTimeUpToTheEndWhileSomebodyWaits() {
    SaleTimeline timeline = new SaleTimeline(List.of(hold(0, 100), rejected(200, 9_000)));

    assertThat(timeline.longestGap(0, 8_000)).isEqualTo(new Gap(200, 8_000));
  }

  @Test
  void shouldCountWithinAPartOfTheSale() {
    SaleTimeline timeline =
        new SaleTimeline(
            List.of(hold(0, 100), hold(50, 4_000), hold(4_000, 4_100), hold(4_100, 6_000)));

    assertThat(timeline.longestGap(3_000, 5_000)).isEqualTo(new Gap(3_000, 4_000));
    assertThat(timeline.longestGap(3_900, 5_000)).isEqualTo(new Gap(4_100, 5_000));
  }

  @Test
  void shouldShowEachSecond() {
    SaleTimeline timeline =
        new SaleTimeline(
            List.of(
                hold(0, 100),
                hold(0, 300),
                hold(100, 600),
                booking(900, 1_500),
                booking(1_900, 2_100)));

    List<SaleTimeline.Second> seconds = timeline.perSecond(2_000);

    assertThat(seconds)
        .containsExactly(
            new SaleTimeline.Second(0, 3, 300, 500), new SaleTimeline.Second(2, 0, -1, -1));
  }

  @Test
  void shouldReadTheHistoryThatASaleWrites() throws IOException {
    Instant start = Instant.parse("2026-05-01T18:00:00Z");
    Path history =
        Files.writeString(
            folder.resolve("history"),
            """
            {"history":1,"event":"show","fans":9,"startedAt":"2026-05-01T18:00:02Z"}
            {"fan":1,"operation":"token","startMicros":1,"endMicros":2,"outcome":"ok","saw":[]}
            {"fan":1,"operation":"book","startMicros":1000,"endMicros":501000,"outcome":"ok",\
            "saw":["A-1",{"label":"Floor","quantity":3}]}
            {"fan":2,"operation":"hold","startMicros":1000,"endMicros":9000,"outcome":"failed",\
            "saw":[]}
            {"end":true,"lines":4}
            """);

    SaleTimeline timeline = SaleTimeline.read(history, start);

    assertThat(timeline.perSecond(3_000))
        .extracting(SaleTimeline.Second::sold)
        .containsExactly(0, 0, 4);
    assertThat(timeline.longestGap(0, 2_501)).isEqualTo(new Gap(2_001, 2_501));
  }

  @Test
  void shouldReportWhichHistoryItCannotRead() throws IOException {
    Path history = Files.writeString(folder.resolve("history"), "{\"history\":1}\n");

    assertThatExceptionOfType(IOException.class)
        .isThrownBy(() -> SaleTimeline.read(history, Instant.EPOCH))
        .withMessageContaining(history.toString());
  }

  private static TimedRequest hold(long startMillis, long endMillis) {
    return new TimedRequest(startMillis * 1_000, endMillis * 1_000, true, false, 2);
  }

  private static TimedRequest booking(long startMillis, long endMillis) {
    return new TimedRequest(startMillis * 1_000, endMillis * 1_000, true, true, 2);
  }

  private static TimedRequest rejected(long startMillis, long endMillis) {
    return new TimedRequest(startMillis * 1_000, endMillis * 1_000, false, false, 0);
  }
}
