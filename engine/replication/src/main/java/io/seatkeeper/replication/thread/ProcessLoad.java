package io.seatkeeper.replication.thread;

import java.time.Duration;
import java.util.function.LongSupplier;

/** A moving average of the share of its processors that this process uses. Thread-safe. */
public final class ProcessLoad {
  private static final long SAMPLE_NANOS = Duration.ofMillis(400).toNanos();
  private static final double DECAY_NANOS = 20e9;

  private final int processors = Runtime.getRuntime().availableProcessors();
  private final LongSupplier nanoTime;
  private long sampledNanos;
  private long usedNanos = cpuNanos();
  private double load;

  public ProcessLoad(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.sampledNanos = nanoTime.getAsLong();
  }

  public synchronized long permille() {
    long elapsedNanos = nanoTime.getAsLong() - sampledNanos;
    if (elapsedNanos >= SAMPLE_NANOS) {
      long cpuTime = cpuNanos() - usedNanos;
      load +=
          ((double) cpuTime / elapsedNanos / processors - load)
              * -Math.expm1(-elapsedNanos / DECAY_NANOS);
      usedNanos += cpuTime;
      sampledNanos += elapsedNanos;
    }
    return Math.round(1000 * load);
  }

  private static long cpuNanos() {
    return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO).toNanos();
  }
}
