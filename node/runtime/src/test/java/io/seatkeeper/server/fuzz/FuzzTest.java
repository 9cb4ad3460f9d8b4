package io.seatkeeper.server.fuzz;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.seatkeeper.testsupport.TestSeed;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Everything that reads bytes from outside, fuzzed by Jazzer: all readers together for some
 * thousand inputs, since its start takes longer than that. It runs alone, because instrumenting the
 * readers needs a core for a minute or more.
 *
 * <p>{@code -Dseatkeeper.fuzz.seconds} has each reader fuzzed by itself for so long, two at a time,
 * {@code -Dseatkeeper.fuzz.target} chooses one, {@code -Dseatkeeper.fuzz.seed} another beginning,
 * and {@code -Dseatkeeper.fuzz.input} gives one input, in base64, instead of all that.
 */
@Isolated
@Tag("integration")
class FuzzTest {
  private static final Path FOLDER = Path.of("target", "fuzz").toAbsolutePath();
  private static final String CHOSEN = System.getProperty("seatkeeper.fuzz.target", "");
  private static final boolean SHORT = System.getProperty("seatkeeper.fuzz.seconds") == null;

  /** The short run ends by the number of its inputs: on a busy machine its start takes minutes. */
  private static final long SECONDS = Long.getLong("seatkeeper.fuzz.seconds", 900);

  private static final long INPUTS = SHORT ? 10_000 : Long.MAX_VALUE;
  private static final long MIN_INPUTS = 1_000;
  private static final long SEED = Long.getLong("seatkeeper.fuzz.seed", TestSeed.first());
  private static final @Nullable String INPUT = System.getProperty("seatkeeper.fuzz.input");
  private static final int AT_A_TIME = 2;

  static List<FuzzTarget> targets() {
    return Stream.concat(FuzzTarget.all().stream(), Stream.of(FuzzTarget.every()))
        .filter(target -> CHOSEN.isEmpty() || target.name().equals(CHOSEN))
        .toList();
  }

  private static List<FuzzTarget> fuzzed() {
    return SHORT && CHOSEN.isEmpty()
        ? List.of(FuzzTarget.every())
        : CHOSEN.isEmpty() ? FuzzTarget.all() : targets();
  }

  /** Without Jazzer: quick, and the place to debug one input. */
  @ParameterizedTest
  @MethodSource("targets")
  void shouldAcceptTheSeedInputs(FuzzTarget target) {
    List<byte[]> inputs =
        INPUT == null ? target.seeds() : List.of(Base64.getDecoder().decode(INPUT));

    assertThat(inputs).isNotEmpty();
    assertThat(inputs)
        .allSatisfy(
            input -> assertThatCode(() -> target.input().take(input)).doesNotThrowAnyException());
  }

  @Test
  void shouldWithstandJazzersInputs() throws Exception {
    if (INPUT != null) {
      return;
    }
    List<String> findings = new ArrayList<>();
    long inputs = 0;
    List<FuzzTarget> targets = fuzzed();
    try (ExecutorService runs = Executors.newFixedThreadPool(AT_A_TIME)) {
      List<Future<JazzerRun.Result>> results = new ArrayList<>();
      for (FuzzTarget target : targets) {
        results.add(runs.submit(() -> new JazzerRun(target, FOLDER).fuzz(INPUTS, SECONDS, SEED)));
      }
      for (Future<JazzerRun.Result> result : results) {
        inputs += result.get().inputs();
        if (!result.get().finding().isEmpty()) {
          findings.add(result.get().finding());
        }
      }
    }
    System.out.printf("Fuzzed %s: %,d inputs%n", targets, inputs);

    assertThat(findings).as(String.join("\n\n", findings)).isEmpty();
    assertThat(inputs)
        .as("inputs that Jazzer thought of: give it more time")
        .isGreaterThan(MIN_INPUTS * targets.size());
  }
}
