package io.seatkeeper.testbed.years;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.testbed.http.BlockingApiClient;
import io.seatkeeper.testbed.years.BusinessRate.Scenario;
import io.seatkeeper.testbed.years.PageRequests.PageRequest;
import io.seatkeeper.testbed.years.YearsReport.Cost;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class YearsBenchTest {
  private final HistoryPlan tiny =
      new HistoryPlan(Scenario.CINEMA, 1, 1024, 10, Instant.now().plus(Duration.ofDays(1)));

  @Test
  @Tag("integration")
  void shouldWriteAHistoryThatServesEveryTimedRequest(@TempDir Path folder) throws Exception {
    try (YearsNodeProcess node = YearsNodeProcess.start(folder, Duration.ZERO)) {
      BlockingApiClient client = node.awaitReady();

      assertThat(node.writeHistory(tiny, _ -> {})).isGreaterThan(Duration.ofDays(87));

      PageRequests requests = new PageRequests(client, tiny);
      requests.verifyHistory();
      for (PageRequest request : requests.all()) {
        request.preparation().send();
        assertThat(request.call().send()).as(request.name()).isNotEmpty();
      }
      assertThat(node.countEventsWithReturns()).isPositive();
      assertThat(node.liveHeapBytes()).isPositive();
    }
  }

  @Test
  void shouldMissTheTargetAboveOneAndAHalfTimesHoweverSmallTheCost() {
    Cost within = new Cost("a hold", "ms", 0.02, 0.03, "");
    Cost beyond = new Cost("a hold", "ms", 0.02, 0.031, "");

    assertThat(new YearsReport(tiny, List.of(within), List.of(beyond), 0).ok()).isTrue();
    YearsReport missed = new YearsReport(tiny, List.of(within, beyond), List.of(), 3);
    assertThat(missed.ok()).isFalse();
    assertThat(missed.text()).contains("1.55 GROWS", "1 of 2 costs grow", "The machine was busy");
  }
}
