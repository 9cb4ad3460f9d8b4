package io.seatkeeper.server.charts.spreadsheetplan;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.charts.drawing.ImportResult;
import io.seatkeeper.server.charts.drawing.ImportResult.Success;
import io.seatkeeper.server.charts.seatlist.Lists;
import io.seatkeeper.server.charts.seatlist.SeatListImportOptions;
import io.seatkeeper.server.charts.seatlist.SeatListImportOptions.Order;
import io.seatkeeper.testsupport.TestSeed;
import java.util.ArrayList;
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

      ImportResult result = read(plan);

      assertThat(result).as("seed %d%n%s", seed, plan.csv()).isInstanceOf(Success.class);
      assertThat(Lists.runs(((Success) result).venue()).stream().flatMap(List::stream).sorted())
          .as("seed %d%n%s", seed, plan.csv())
          .isEqualTo(plan.labels().stream().sorted().toList());
    }
  }

  /** Answers the one question that a plan may raise, as its author would. */
  private static ImportResult read(RandomPlan plan) {
    byte[] file = plan.csv().getBytes(UTF_8);
    ImportResult result = Lists.read(file, SeatListImportOptions.NONE);
    return result instanceof Success success && !success.openQuestions().isEmpty()
        ? Lists.read(file, Lists.ordered(plan.hasTotals() ? Order.TOTALLED : Order.LISTED))
        : result;
  }

  /** With one more odd seat than even ones, each row's last number counts the seats before it. */
  @Test
  void shouldKeepTheLastSeatsOfAFanOfOddAndEvenSeats() {
    long first = TestSeed.first();
    for (long seed = first; seed < first + PLANS; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      boolean hasLabelsInAisle = random.nextBoolean();
      int rows = random.nextInt(3, 9);
      int evens = random.nextInt(1, 4);
      int widest = evens + rows;
      StringBuilder plan = new StringBuilder();
      List<String> labels = new ArrayList<>();
      for (char row = 'A'; row < 'A' + rows; row++, evens++) {
        plan.append(hasLabelsInAisle ? "" : row).append(",".repeat(widest - evens));
        for (int seat = 2 * evens + 1; seat > 0; seat -= 2) {
          plan.append(seat).append(',');
          labels.add(row + "-" + seat);
        }
        plan.append(hasLabelsInAisle ? row : "");
        for (int seat = 2; seat <= 2 * evens; seat += 2) {
          plan.append(',').append(seat);
          labels.add(row + "-" + seat);
        }
        plan.append('\n');
      }

      assertThat(
              Lists.runs(Lists.imported(plan.toString().getBytes(UTF_8), Lists.ASKING).venue())
                  .stream()
                  .flatMap(List::stream))
          .as("seed %d%n%s", seed, plan)
          .containsExactlyInAnyOrderElementsOf(labels);
    }
  }
}
