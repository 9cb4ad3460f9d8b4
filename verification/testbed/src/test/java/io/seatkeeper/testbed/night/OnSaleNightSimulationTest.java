package io.seatkeeper.testbed.night;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A smaller night with everything in it that a big one has. */
@Tag("integration")
class OnSaleNightSimulationTest {
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void shouldSellOutWithoutLettingAnybodyOvertake(long seed) {
    OnSaleSimulationReport report =
        new OnSaleNightSimulation(
                new OnSaleNightSimulation.Options(
                    50_000,
                    2000,
                    1000,
                    3,
                    seed,
                    ClusterCapacityModel.USUAL,
                    new SimulatedTour(1, 1)),
                _ -> {})
            .run();

    assertThat(report.faults()).isEmpty();
    assertThat(report.ok()).as(report.text()).isTrue();
    assertThat(report.kills()).isPositive();
    assertThat(report.declined()).isPositive();
  }

  @Test
  void shouldCountALookOfEachDeviceEveryTenOrTwentySeconds() {
    QueueTrafficModel model = new QueueTrafficModel();

    IntStream.range(0, 600).forEach(_ -> model.advanceSecond(80_000, 80_000, 0, false));

    // 100,000 devices, half of them hidden; a twentieth load the page again each minute.
    assertThat(model.seconds().getLast().polls()).isCloseTo(5000 + 2500 + 83, withinPercentage(1));
  }

  @Test
  void shouldNameTheMachineThatBreaksFirst() {
    List<QueueTrafficModel.Second> seconds =
        List.of(
            new QueueTrafficModel.Second(0, 1000, 10, 0),
            new QueueTrafficModel.Second(0, 130_000, 10, 0),
            new QueueTrafficModel.Second(0, 0, 0, 26));
    TrafficReport report =
        new TrafficReport(seconds, 0, new ClusterCapacityModel(200_000, 1000, 1000, 1, 25), 1);

    assertThat(report.json().getString("breaksFirst")).isEqualTo("the nodes' network");
    assertThat(report.json().getString("breaksFirstBehindCdn")).isEqualTo("the payment provider");
  }

  @Test
  void shouldLoadACellWithItsDatesAndTheProviderWithAll() {
    assertThat(new SimulatedTour(52, 9).scale(new QueueTrafficModel.Second(1, 2, 3, 1)))
        .isEqualTo(new QueueTrafficModel.Second(6, 12, 18, 52));
  }
}
