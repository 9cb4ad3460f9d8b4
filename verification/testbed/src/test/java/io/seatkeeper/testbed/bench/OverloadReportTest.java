package io.seatkeeper.testbed.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.testbed.load.OpenLoopStatistics;
import io.seatkeeper.testbed.load.OpenLoopStatistics.Buyers;
import io.seatkeeper.testbed.load.OpenLoopStatistics.Rejections;
import io.seatkeeper.testbed.load.OpenLoopStatistics.Responses;
import io.seatkeeper.testbed.load.OpenLoopStatistics.Second;
import io.seatkeeper.testbed.load.OpenLoopStatistics.Sender;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class OverloadReportTest {
  private static final double BEST = 10_000;
  private static final long MEGABYTE = 1024 * 1024;
  private static final Second AS_ALWAYS = new Second(1_000, 0, 3);
  private static final OpenLoopStatistics CALM = calm(Collections.nCopies(10, AS_ALWAYS));
  private static final Rejections QUICK = new Rejections(9_000, 90, 0, 0, 0);

  @Test
  void shouldPassANodeThatSellsAsMuchInAStorm() {
    assertThat(report(storm(8_600, 900, QUICK), CALM).ok()).isTrue();
  }

  @Test
  void shouldFailANodeThatSellsLessInAStorm() {
    assertThat(report(storm(8_400, 900, QUICK), CALM).ok()).isFalse();
  }

  @Test
  void shouldFailANodeThatLeavesBuyersWithoutAResponse() {
    assertThat(report(storm(9_100, 2_100, QUICK), CALM).ok()).isFalse();
  }

  @Test
  void shouldFailANodeThatSendsNoRetryAfter() {

    Rejections silent = new Rejections(9_000, 90, 0, 1, 0);

    assertThat(report(storm(9_100, 900, silent), CALM).ok()).isFalse();
  }

  @Test
  void shouldReportANodeThatDoesNothingAnyMoreAfterTheStorm() {
    Second nothing = new Second(0, 0, Double.NaN);
    Second rejects = new Second(1_000, 10, 3);

    for (Second second : List.of(nothing, rejects)) {
      OpenLoopStatistics after = calm(Collections.nCopies(10, second));
      OverloadReport report = report(storm(9_100, 900, QUICK), after);

      assertThat(report.three().normalAfterSeconds()).isEqualTo(10);
    }
  }

  @Test
  void shouldCountTheSecondsUntilThreeInARowAreAsBefore() {
    List<Second> seconds = new ArrayList<>(Collections.nCopies(10, AS_ALWAYS));
    seconds.set(2, new Second(1_000, 0, 200));
    assertThat(report(storm(9_100, 900, QUICK), calm(seconds)).three().normalAfterSeconds())
        .isEqualTo(3);

    seconds.set(5, new Second(1_000, 0, 200));
    OverloadReport late = report(storm(9_100, 900, QUICK), calm(seconds));
    assertThat(late.three().normalAfterSeconds()).isEqualTo(6);
  }

  @Test
  void shouldReportWhenTheLoadGeneratorWasTheLimit() {
    OpenLoopStatistics full = storm(9_100, 900, QUICK, 20_000);

    OverloadReport report = report(full, CALM);

    assertThat(report.ok()).isFalse();
    assertThat(report.text()).contains("it could not send more");
    assertThat(report(storm(9_100, 900, QUICK), CALM).text())
        .contains("91 % of the 10,000 around it")
        .doesNotContain("it could not send more");
  }

  private static OverloadReport report(OpenLoopStatistics during, OpenLoopStatistics after) {
    OverloadReport.Memory memory =
        new OverloadReport.Memory(MEGABYTE, MEGABYTE, MEGABYTE, MEGABYTE);
    OverloadReport.Phase storm = new OverloadReport.Phase(BEST, CALM, during, after, memory);
    return new OverloadReport(2, storm, storm);
  }

  private static OpenLoopStatistics calm(List<Second> seconds) {
    return figures(2_000, 3, new Rejections(0, 0, 0, 0, 0), seconds, 1_000);
  }

  private static OpenLoopStatistics storm(
      double seatsPerSecond, double holdP99, Rejections rejections) {
    return storm(seatsPerSecond, holdP99, rejections, 15_000);
  }

  private static OpenLoopStatistics storm(
      double seatsPerSecond, double holdP99, Rejections rejections, double due) {
    return figures(seatsPerSecond, holdP99, rejections, List.of(), due);
  }

  private static OpenLoopStatistics figures(
      double seatsPerSecond,
      double holdP99,
      Rejections rejections,
      List<Second> seconds,
      double due) {
    double people = seatsPerSecond / 2;
    double came = Math.min(due, 15_000);
    return new OpenLoopStatistics(
        seatsPerSecond,
        new Buyers(due, came, (long) (20 * people), 0, 0, 0, holdP99 > 2_000 ? 1 : 0),
        new Responses(people, 1, holdP99),
        holdP99,
        new Responses(people, 1, 5),
        rejections,
        0,
        seconds,
        new Sender(0.5, 1));
  }
}
