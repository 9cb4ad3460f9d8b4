package io.seatkeeper.server.charts;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.charts.ImportResult.Success;
import io.seatkeeper.testsupport.TestSeed;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Wherever a plan in cells prints its labels, its seats get exactly those. */
class RandomPlansTest {
  private static final int PLANS = 200;

  @Test
  void shouldGiveEachSeatItsPrintedLabels() {
    long first = TestSeed.first();
    for (long seed = first; seed < first + PLANS; seed++) {
      RandomPlan plan = new RandomPlan(new SplittableRandom(seed));

      ImportResult result = Lists.read(plan.csv().getBytes(UTF_8), SeatListImportOptions.NONE);

      assertThat(result).as("seed %d%n%s", seed, plan.csv()).isInstanceOf(Success.class);
      assertThat(Lists.runs(((Success) result).venue()).stream().flatMap(List::stream).sorted())
          .as("seed %d%n%s", seed, plan.csv())
          .isEqualTo(plan.labels().stream().sorted().toList());
    }
  }
}
