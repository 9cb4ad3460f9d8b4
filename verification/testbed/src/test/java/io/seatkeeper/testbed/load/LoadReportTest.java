package io.seatkeeper.testbed.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LoadReportTest {
  private static LoadReport report(long sold) {
    return new LoadReport(
        8897,
        sold,
        0,
        0,
        4000,
        1234.5678,
        1.23456,
        9.87654,
        7.12345,
        true,
        sold == 8897,
        3000,
        3900,
        3800,
        0,
        1,
        2,
        1.0,
        2.0,
        Map.of("OBJECT_NOT_FREE", 100L, "AREA_FULL", 1L),
        List.of(),
        new LoadGeneratorUsage(5.678, 0.3812, 12.3456, 0.9512),
        77,
        1.26);
  }

  @Test
  void shouldBeOneLineOfJsonWithTheAgreedFieldsFirst() {
    assertThat(report(8897).json())
        .doesNotContain("\n")
        .startsWith(
            "{\"seats\":8897,\"sold\":8897,\"doubleSold\":0,\"lostAcks\":0,\"attempts\":4000,"
                + "\"holdsPerSecond\":1234.6,\"holdP50Ms\":1.235,\"holdP99Ms\":9.877,"
                + "\"seconds\":7.123,\"ok\":true,")
        .contains("\"refusals\":{\"AREA_FULL\":1,\"OBJECT_NOT_FREE\":100}");
  }

  @Test
  void shouldReportTheLoadGeneratorsMachineUsageLast() {
    assertThat(report(8897).json())
        .endsWith(
            "\"faults\":[],\"seatsPerSecond\":1249.0,\"longestPauseSeconds\":1.3,"
                + "\"askedToWait\":77,\"driverCpuSeconds\":5.68,\"driverShare\":0.38,"
                + "\"driverLateP99Ms\":12.346,\"machineBusy\":0.95}");
  }

  @Test
  void shouldFailOnUnsoldPlacesWhenASellOutIsRequired() {
    LoadReport left = report(8000).requiringSoldOut();

    assertThat(left.ok()).isFalse();
    assertThat(left.faults())
        .containsExactly("897 of 8897 places were not sold before the sale ended");
    assertThat(report(8897).requiringSoldOut().ok()).isTrue();
  }
}
