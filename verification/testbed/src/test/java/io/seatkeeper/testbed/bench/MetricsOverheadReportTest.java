package io.seatkeeper.testbed.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.within;

import io.seatkeeper.testbed.bench.MetricsOverheadReport.Pair;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class MetricsOverheadReportTest {
  @Test
  void shouldBeSureWhenAllPairsAreTheSame() {
    MetricsOverheadReport report = report(Collections.nCopies(5, new Pair(970, 1000)));

    assertThat(report.cost()).isEqualTo(0.03, within(1e-9));
    assertThat(report.upperCost()).isEqualTo(0.03, within(1e-9));
    assertThat(report.ok()).isTrue();
  }

  @Test
  void shouldNotBeSureOfASmallCostWhenPairsDiffer() {
    // Logarithms 0, 0.02 and 0.04: mean 0.02, deviation 0.02, t 2.920 with 2 degrees of freedom.
    MetricsOverheadReport report =
        report(
            List.of(
                new Pair(1000, 1000),
                new Pair(1000, 1000 * Math.exp(0.02)),
                new Pair(1000, 1000 * Math.exp(0.04))));

    assertThat(report.cost()).isEqualTo(1 - Math.exp(-0.02), within(1e-9));
    assertThat(report.upperCost())
        .isEqualTo(1 - Math.exp(-(0.02 + 2.920 * 0.02 / Math.sqrt(3))), within(1e-9));
    assertThat(report.ok()).isFalse();
    assertThat(report.text()).contains("Cost 2.0 %, with 95 % confidence at most 5.2 %");
    assertThat(report.json()).contains("\"upperCostPercent\":5.23").contains("\"ok\":false");
  }

  @Test
  void shouldTakeNoFewerPairsThanSaySomething() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> report(Collections.nCopies(2, new Pair(1, 1))));
  }

  private static MetricsOverheadReport report(List<Pair> pairs) {
    return new MetricsOverheadReport(2, 1000, pairs);
  }
}
