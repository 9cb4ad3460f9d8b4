package io.seatkeeper.server.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.model.Scenario.Operation;
import io.seatkeeper.server.model.Scenario.Step;
import io.seatkeeper.testsupport.TestSeed;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The API model on two cells, with moves between them, a cut, and restores of both. */
@Tag("integration")
class CellModelTest {
  private static final Operation MOVE =
      new Operation("move to other cell", 0, Resharding::moveToOtherCell);
  private static final int MOVES = 5;

  /** Each restore replays the earlier seeds too. Odd, so that the number of shards alternates. */
  private static final int SEEDS_PER_CLUSTER = 9;

  /** A scenario waits for half of its time, so several clusters use the processors better. */
  private static final int CLUSTERS_AT_ONCE = 3;

  @Test
  void shouldGiveTheSameResponsesAsOneCell(@TempDir Path directory) {
    long first = TestSeed.first();
    Collection<List<Long>> blocks =
        LongStream.range(first, first + Integer.getInteger("seatkeeper.model.seeds", 1))
            .boxed()
            .collect(
                Collectors.groupingBy(
                    seed -> Math.floorDiv(seed, SEEDS_PER_CLUSTER),
                    TreeMap::new,
                    Collectors.toList()))
            .values();
    Map<Long, String> faults = new ConcurrentSkipListMap<>();
    try (ExecutorService clusters = Executors.newFixedThreadPool(CLUSTERS_AT_ONCE)) {
      blocks.stream()
          .map(seeds ->
              CompletableFuture.runAsync(
                  () -> play(new ArrayDeque<>(seeds), directory, faults), clusters))
          .toList()
          .forEach(CompletableFuture::join);
    }
    assertThat(faults).as("faults by seed").isEmpty();
  }

  /** Plays seeds on one cluster, and on a new one after a fault or after going live. */
  private static void play(Queue<Long> seeds, Path directory, Map<Long, String> faults) {
    while (!seeds.isEmpty()) {
      long seed = seeds.element();
      try (CellLinks links = new CellLinks();
          ModelNode node =
              new ModelNode(
                  directory.resolve("node-" + seed), 1 + Math.floorMod(seed, 2), links::connect)) {
        node.addEdgeCell();
        do {
          seed = seeds.remove();
          Run run = new Run(node, Duration.ofSeconds(60));
          try {
            assertThat(withMoves(seed, links).play(run)).isEmpty();
            System.out.println("Passed seed " + seed);
          } catch (AssertionError | RuntimeException e) {
            faults.put(seed, e.toString());
            System.out.println("Seed " + seed + ": " + e + "\n" + String.join("\n", run.log));
            e.printStackTrace(System.out);
          }
        } while (!faults.containsKey(seed) && !seeds.isEmpty() && !node.isUsedUp());
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  private static Scenario withMoves(long seed, CellLinks links) {
    Scenario scenario = Scenario.of(seed);
    List<Step> steps = new ArrayList<>(scenario.steps());
    SplittableRandom random = new SplittableRandom(~seed);
    for (int move = 0; move < MOVES; move++) {
      steps.add(
          random.nextInt(steps.size() + 1),
          new Step(
              move == 0 ? new Operation("cut", 0, links::cutDuringMove) : MOVE, random.nextLong()));
    }
    return new Scenario(scenario.fixture(), steps);
  }
}
