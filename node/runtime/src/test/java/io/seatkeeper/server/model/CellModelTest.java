package io.seatkeeper.server.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.model.Scenario.Step;
import io.seatkeeper.testsupport.TestSeed;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The API model through a second cell, which proxies or merges every request. The events stay in
 * the primary cell.
 */
@Timeout(600)
@Tag("integration")
class CellModelTest {
  @Test
  void shouldGiveTheSameAnswersThroughAnotherCell(@TempDir Path directory) throws IOException {
    long first = TestSeed.orRandom();
    for (long seed = first;
        seed < first + Integer.getInteger("seatkeeper.model.seeds", 1);
        seed++) {
      try (ModelNode node =
          new ModelNode(directory.resolve("node-" + seed), 1 + Math.floorMod(seed, 2))) {
        node.addEdgeCell();
        Scenario all = Scenario.of(seed);
        // The checks during a quarantine need lists, which a cell has only once it is attached.
        List<Step> steps =
            all.steps().stream()
                .filter(step -> !step.operation().name().equals("restore"))
                .toList();

        assertThat(new Scenario(all.fixture(), steps).play(new Run(node, Duration.ofSeconds(60))))
            .as("seed %d", seed)
            .isEmpty();
      }
    }
  }
}
