package io.seatkeeper.server.sales.waitingroom.draw;

import io.seatkeeper.core.engine.Limits;
import io.seatkeeper.core.waitingroom.DrawSeedChain;
import io.seatkeeper.core.waitingroom.QueueDrawHasher;
import io.seatkeeper.replication.time.TimeSource;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/**
 * The number of hash iterations for a draw's seed, calibrated by CPU time so that a busy machine
 * does not lower it.
 */
public final class SeedDifficulty {

  /** An attacker has a fast machine, however slow this one is. */
  static final long MIN_STEPS_PER_SECOND = 4_000_000;

  private static final long STEPS_A_RUN = 250_000;

  /** The first runs are slow: their code is not compiled yet. */
  private static final long MEASURED_NANOS = 500_000_000;

  private SeedDifficulty() {}

  /** Measured once, on first use. Only a platform thread has its own CPU time. */
  private static final class Calibration {
    static final CompletableFuture<Long> STEPS_A_SECOND =
        CompletableFuture.supplyAsync(
            SeedDifficulty::measureStepsPerSecond,
            work -> Thread.ofPlatform().name("seed-work").daemon().start(work));
  }

  /** The number of steps that one core of this machine computes in the given time, at best. */
  public static long stepsFor(long millis) {
    long steps = Math.max(MIN_STEPS_PER_SECOND, Calibration.STEPS_A_SECOND.join()) / 1000 * millis;
    return Math.min(Limits.CHAIN_STEPS, steps);
  }

  private static long measureStepsPerSecond() {
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    LongSupplier nanos =
        threads.isCurrentThreadCpuTimeSupported()
            ? threads::getCurrentThreadCpuTime
            : TimeSource.SYSTEM::nanos;
    long bestNanos = Long.MAX_VALUE;
    for (long spent = 0; spent < MEASURED_NANOS; ) {
      long startNanos = nanos.getAsLong();
      DrawSeedChain.milestones(new byte[QueueDrawHasher.BYTES], STEPS_A_RUN, () -> true);
      long elapsedNanos = Math.max(1_000_000, nanos.getAsLong() - startNanos);
      bestNanos = Math.min(bestNanos, elapsedNanos);
      spent += elapsedNanos;
    }
    return STEPS_A_RUN * 1_000_000_000 / bestNanos;
  }
}
