package io.seatkeeper.server.cellcalls;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MergedPageTest {
  @Test
  void shouldStopWhereAShortPageEnds() {
    assertThat(
            MergedPage.of(
                Map.of(1, "a", 2, "b", 5, "e"),
                List.of(3, 5),
                Comparator.<Integer>naturalOrder(),
                3))
        .isEqualTo(new MergedPage<>(List.of("a", "b"), 3));
  }

  @Test
  void shouldContinueWhenTheLastPagesTogetherExceedTheLimit() {
    assertThat(
            MergedPage.of(
                Map.of(1, "a", 2, "b", 3, "c"), List.of(), Comparator.<Integer>reverseOrder(), 2))
        .isEqualTo(new MergedPage<>(List.of("c", "b"), 2));
  }
}
