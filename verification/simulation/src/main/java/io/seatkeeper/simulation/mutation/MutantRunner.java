package io.seatkeeper.simulation.mutation;

import io.seatkeeper.simulation.mutation.MutantSearch.Detection;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs the simulation against an engine mutant. */
public final class MutantRunner {
  private MutantRunner() {}

  /**
   * Compiles a mutant and runs at most {@code seeds} seeds on it, from 1.
   *
   * @return the first failure, or null if the mutant survived
   */
  public static @Nullable Detection findFailure(EngineMutant mutant, int seeds) {
    return withMutant(mutant, search -> search.run(1, seeds));
  }

  /** Explains how a broken engine fails in a seed that catches it. */
  public static String explain(EngineMutant mutant, long seed) {
    String replay = "./seatkeeper simulate --broken " + mutant.name();
    return withMutant(mutant, search -> search.explain(seed, replay));
  }

  private static <T extends @Nullable Object> T withMutant(
      EngineMutant mutant, Function<MutantSearch, T> use) {
    try {
      Path folder = Files.createTempDirectory("seatkeeper-broken-");
      try {
        mutant.compile(EngineMutant.coreSources(), EngineMutant.ownClassPath(), folder);
        return MutantClassLoader.withSearch(folder, use);
      } finally {
        delete(folder);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("A broken engine needs a temporary folder", e);
    }
  }

  private static void delete(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      List<Path> deepestFirst = files.sorted(Comparator.reverseOrder()).toList();
      for (Path file : deepestFirst) {
        Files.delete(file);
      }
    }
  }
}
