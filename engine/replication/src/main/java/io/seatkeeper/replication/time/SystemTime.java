package io.seatkeeper.replication.time;

import java.time.Duration;
import java.time.Instant;

/** The machine's clocks. Production loads no other time source, so the JIT inlines these calls. */
final class SystemTime implements TimeSource {
  @Override
  public Instant instant() {
    return Instant.now();
  }

  @Override
  public long millis() {
    return System.currentTimeMillis();
  }

  @Override
  public long nanos() {
    return System.nanoTime();
  }

  @Override
  public void sleepUntil(long deadlineNanos) throws InterruptedException {
    Thread.sleep(Duration.ofNanos(Math.max(0, deadlineNanos - nanos())));
  }
}
