package io.seatkeeper.simulation.cluster;

import io.seatkeeper.simulation.cluster.SimulatedCluster.Options;
import io.seatkeeper.simulation.cluster.SimulatedCluster.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Runs many seeds in parallel on all cores until one fails. */
public final class SeedSearch {
  private final Options options;
  private final int cores;
  private final SimulationTotals totals = new SimulationTotals();

  public SeedSearch(Options options, int cores) {
    this.options = options;
    this.cores = cores;
  }

  /** Returns the running totals; safe to call at any time. */
  public SimulationTotals totals() {
    return totals;
  }

  /**
   * Runs seeds one after the other.
   *
   * @param first the first seed
   * @param seeds how many at most
   * @param shouldStop says when no further seed should begin
   * @return the failure with the lowest seed among those found, or null
   */
  public @Nullable Result run(long first, long seeds, BooleanSupplier shouldStop)
      throws InterruptedException {
    AtomicLong next = new AtomicLong(first);
    try (ExecutorService workers = Executors.newFixedThreadPool(cores)) {
      List<Future<@Nullable Result>> futures = new ArrayList<>();
      for (int core = 0; core < cores; core++) {
        futures.add(workers.submit(() -> runWorker(next, first + seeds, shouldStop)));
      }
      Result firstFailure = null;
      for (Future<@Nullable Result> future : futures) {
        Result failure = future.get();
        if (failure != null && (firstFailure == null || failure.seed() < firstFailure.seed())) {
          firstFailure = failure;
        }
      }
      return firstFailure;
    } catch (ExecutionException e) {
      throw new IllegalStateException("a world broke instead of failing", e.getCause());
    }
  }

  private @Nullable Result runWorker(AtomicLong next, long end, BooleanSupplier shouldStop) {
    while (!totals.hasFailed() && !shouldStop.getAsBoolean()) {
      long seed = next.getAndIncrement();
      if (seed >= end) {
        return null;
      }
      Result result;
      try {
        result = SimulatedCluster.run(options, seed);
      } catch (RuntimeException e) {
        // The other workers stop too.
        next.set(end);
        throw new IllegalStateException("The simulator itself failed in seed " + seed, e);
      }
      totals.add(result);
      if (!result.passed()) {
        return result;
      }
    }
    return null;
  }
}
