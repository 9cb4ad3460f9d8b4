package io.seatkeeper.testbed.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.testbed.load.LoadGeneratorUsage;
import io.seatkeeper.testbed.load.LoadReport;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LoadReportFormatterTest {
  private static final String TOO_SLOW = "This machine was busy all the time";

  @Test
  void shouldReportASoldOutVenueAsSuccess() {
    assertThat(LoadReportFormatter.of(sale(1_000, 9, 0.5)))
        .endsWith("acknowledged and lost: all is well");
  }

  @Test
  void shouldNotReportSuccessWithUnsoldPlaces() {
    LoadReport left = sale(900, 9, 0.5);

    assertThat(LoadReportFormatter.of(left)).doesNotContain("well").endsWith("the count is right");
    assertThat(LoadReportFormatter.of(left.requiringSoldOut()))
        .contains("NOT WELL")
        .endsWith("  - 100 of 1000 places were not sold before the sale ended");
    assertThat(LoadReportFormatter.formatByEvent(Map.of("gala", left)))
        .endsWith("0 lost: the count is right");
  }

  @Test
  void shouldReportThatTheMachineWasTooSlowForTheRequestedLoad() {
    assertThat(LoadReportFormatter.of(sale(1_000, 4_000, 0.97)))
        .endsWith(
            TOO_SLOW
                + " (the fans took 38 % of it): fewer fans, or fewer nodes on it, would show"
                + " more.");
  }

  @Test
  void shouldNotBlameAMachineThatHadTimeLeftOrServedEverybodySoon() {
    assertThat(LoadReportFormatter.of(sale(1_000, 4_000, 0.6))).doesNotContain(TOO_SLOW);
    assertThat(LoadReportFormatter.of(sale(1_000, 9, 0.97))).doesNotContain(TOO_SLOW);
  }

  private static LoadReport sale(long sold, double holdP99Millis, double machineBusy) {
    return new LoadReport(
        1_000,
        sold,
        0,
        0,
        1_300,
        600,
        1.5,
        holdP99Millis,
        2,
        true,
        sold == 1_000,
        50,
        1_200,
        1_000,
        0,
        0,
        0,
        1.0,
        8.0,
        Map.of(),
        List.of(),
        new LoadGeneratorUsage(1, 0.38, 1, machineBusy),
        0,
        0.1);
  }
}
