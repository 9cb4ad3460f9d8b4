package io.seatkeeper.testbed.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.testbed.bench.MetricsOverheadReport.Pair;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("integration")
class MetricsBenchTest {
  private final List<String> ran = new ArrayList<>();
  private final List<String> said = new ArrayList<>();

  @Test
  void shouldRunPairsWithAnotherFirstEachTime() throws Exception {
    List<Pair> pairs =
        new MetricsBench(() -> run("on", 90), () -> run("off", 100), said::add).measure(3);

    assertThat(ran).containsExactly("on", "off", "off", "on", "on", "off");
    assertThat(pairs).containsExactly(new Pair(90, 100), new Pair(90, 100), new Pair(90, 100));
    assertThat(said)
        .hasSize(3)
        .first()
        .isEqualTo("Pair 1 of 3: with meters 90 requests/s, without 100: +10.0 %");
  }

  private double run(String name, double perSecond) {
    ran.add(name);
    return perSecond;
  }
}
