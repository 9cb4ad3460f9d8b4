package io.seatkeeper.simulation.mutation;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.simulation.mutation.EngineMutant.Edit;
import io.seatkeeper.simulation.mutation.MutantSearch.Detection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The checks can fail: every broken engine is caught within the seeds that it is given. */
@Tag("long")
class MutantRunnerTest {
  @Test
  void shouldCatchEveryBrokenEngine() throws InterruptedException, ExecutionException {
    int cores = Runtime.getRuntime().availableProcessors();
    try (ExecutorService workers = Executors.newFixedThreadPool(cores)) {
      Map<String, Future<@Nullable Detection>> hunts = new LinkedHashMap<>();
      for (EngineMutant mutant : EngineMutant.all()) {
        hunts.put(
            mutant.name(), workers.submit(() -> MutantRunner.findFailure(mutant, mutant.seeds())));
      }
      for (Map.Entry<String, Future<@Nullable Detection>> hunt : hunts.entrySet()) {
        assertThat(hunt.getValue().get()).as(hunt.getKey()).isNotNull();
      }
    }
  }

  @Test
  void shouldLetAnEngineWithoutAFaultPass() {
    int seeds = EngineMutant.all().stream().mapToInt(EngineMutant::seeds).max().orElseThrow();
    String same = "class SeatEngine";
    Edit none = new Edit("engine/SeatEngine.java", same, same);

    assertThat(
            MutantRunner.findFailure(
                new EngineMutant("sound", "none", seeds, List.of(none)), seeds))
        .isNull();
  }

  @Test
  void shouldExplainAFailureWithFewSteps() {
    String text = MutantRunner.explain(EngineMutant.named("no-expiry"), 2);

    assertThat(text)
        .startsWith("seed 2, step ")
        .contains("I4: ", "run it again: ./seatkeeper simulate --broken no-expiry")
        .containsPattern("shrunk from \\d+ to \\d+ steps")
        .containsPattern("Hold(Objects|BestAvailable)\\[");
  }
}
