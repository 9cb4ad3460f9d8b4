package io.seatkeeper.testbed.load;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;

/**
 * Measures the {@link LoadGeneratorUsage} of this process and its machine, from its start until it
 * is read.
 */
final class LoadGeneratorMonitor {
  private static final long WAKE_MILLIS = 10;
  private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  private final OperatingSystemMXBean machine =
      ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
  private final Histogram lateMicros = new Histogram(TimeUnit.HOURS.toMicros(1), 3);
  private final long startNanos = System.nanoTime();
  private final long startCpuNanos = machine.getProcessCpuTime();
  private final Thread sleeper;
  private long lookedNanos = startNanos;
  private double busyNanos;
  private double knownNanos;

  private LoadGeneratorMonitor() {
    // The first answer is about the time before.
    double _ = machine.getCpuLoad();
    // Fans are virtual threads: what delays them delays this one.
    this.sleeper = Thread.ofVirtual().name("strain gauge").unstarted(this::sampleLoop);
  }

  static LoadGeneratorMonitor start() {
    LoadGeneratorMonitor monitor = new LoadGeneratorMonitor();
    monitor.sleeper.start();
    return monitor;
  }

  private void sampleLoop() {
    try {
      while (true) {
        long wantedNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(WAKE_MILLIS);
        Thread.sleep(WAKE_MILLIS);
        long nowNanos = System.nanoTime();
        recordWakeDelay(nowNanos - wantedNanos);
        if (nowNanos - lookedNanos >= LOOK_NANOS) {
          sampleCpuLoad(nowNanos);
        }
      }
    } catch (InterruptedException _) {
      // Read: nothing more counts.
    }
  }

  private synchronized void recordWakeDelay(long lateNanos) {
    long micros = TimeUnit.NANOSECONDS.toMicros(Math.max(0, lateNanos));
    lateMicros.recordValue(Math.min(micros, lateMicros.getHighestTrackableValue()));
  }

  private synchronized void sampleCpuLoad(long nowNanos) {
    double load = machine.getCpuLoad();
    // Not every system says it, and none when it was asked only just now.
    if (load >= 0) {
      busyNanos += load * (nowNanos - lookedNanos);
      knownNanos += nowNanos - lookedNanos;
    }
    lookedNanos = nowNanos;
  }

  /** Ends the measurement. */
  synchronized LoadGeneratorUsage stopAndReport() {
    sleeper.interrupt();
    long nowNanos = System.nanoTime();
    sampleCpuLoad(nowNanos);
    long cpuNanos = machine.getProcessCpuTime() - startCpuNanos;
    double wholeNanos =
        (double) Math.max(1, nowNanos - startNanos) * machine.getAvailableProcessors();
    return new LoadGeneratorUsage(
        cpuNanos / 1e9,
        Math.min(1, cpuNanos / wholeNanos),
        lateMicros.getValueAtPercentile(99) / 1_000.0,
        knownNanos == 0 ? 0 : busyNanos / knownNanos);
  }
}
