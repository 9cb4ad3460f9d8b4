package io.seatkeeper.server.scheduling;

import com.sun.management.OperatingSystemMXBean;
import io.seatkeeper.replication.time.TimeSource;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * Whether the machine, or the container, has had processor time to spare lately. Other programs
 * count too, because they compete with a sale as much as the node's own work does. Thread-safe.
 */
final class SpareProcessor implements BooleanSupplier {
  private static final long SAMPLE_NANOS = Duration.ofSeconds(1).toNanos();

  /** Paused work asks again within this time. */
  private static final long MAX_AGE_NANOS = 2 * BackgroundBudget.MAX_PAUSE.toNanos();

  private static final double MIN_IDLE_PROCESSORS = 0.5;

  private final OperatingSystemMXBean system =
      ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
  private final TimeSource time;
  private long staleNanos;
  private boolean spare;

  SpareProcessor(TimeSource time) {
    this.time = time;
    this.staleNanos = time.nanos();
  }

  @Override
  public synchronized boolean getAsBoolean() {
    long ageNanos = time.nanos() - staleNanos;
    if (ageNanos >= 0) {
      double idle = (1 - system.getCpuLoad()) * system.getAvailableProcessors();
      // The load is an average since the last call, which after a quiet hour says nothing of now.
      spare = idle >= MIN_IDLE_PROCESSORS && ageNanos < MAX_AGE_NANOS;
      staleNanos = time.nanos() + SAMPLE_NANOS;
    }
    return spare;
  }
}
