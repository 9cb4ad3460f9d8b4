package io.seatkeeper.simulation.modelcheck;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.simulation.model.NaiveShard;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The model against itself: its rules alone keep every promise, whatever the engine does. */
@Tag("integration")
class ModelInvariantsTest {
  @ParameterizedTest
  @ValueSource(longs = {1001, 1002, 1003, 1004, 1005, 1006, 1007, 1008, 1009, 1010})
  void shouldKeepEveryInvariant(long seed) {
    ModelComparisonRun modelComparisonRun =
        new ModelComparisonRun(new ModelSubject(), new NaiveShard());

    ModelCheckFailure failure = modelComparisonRun.run(seed, 2000);

    assertThat(failure).isNull();
    assertThat(modelComparisonRun.answers()).hasSize(2000);
  }
}
