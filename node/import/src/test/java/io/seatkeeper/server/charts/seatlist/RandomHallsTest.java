package io.seatkeeper.server.charts.seatlist;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.charts.drawing.ImportResult;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** However a hall is written down, it comes back: every seat, row and neighbour. */
@Tag("integration")
class RandomHallsTest {
  private static final int HALLS = 100;

  @Test
  void shouldRoundTripThroughEveryStyleOfListAndPlan() {
    for (long seed = 1; seed <= HALLS; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      RandomHall hall = new RandomHall(random);
      for (Map.Entry<String, byte[]> file : hall.files(random).entrySet()) {
        ImportResult result = Lists.read(file.getValue(), SeatListImportOptions.NONE);

        assertThat(result)
            .as("seed %d, %s", seed, file.getKey())
            .isInstanceOf(ImportResult.Success.class);
        assertThat(Lists.runs(((ImportResult.Success) result).venue()))
            .as("seed %d, %s", seed, file.getKey())
            .containsExactlyInAnyOrderElementsOf(hall.runs());
      }
    }
  }
}
