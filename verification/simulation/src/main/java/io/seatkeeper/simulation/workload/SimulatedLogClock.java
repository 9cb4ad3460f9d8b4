package io.seatkeeper.simulation.workload;

/**
 * A log clock that usually advances slowly, but sometimes stalls, goes backwards (the shard's time
 * must not) or jumps past every deadline.
 */
final class SimulatedLogClock implements GeneratorClock {
  private static final long HOUR = 60 * 60 * 1000;

  private final SeededRandom random;
  private long logMillis = 1000;
  private long index = 1;

  SimulatedLogClock(SeededRandom random) {
    this.random = random;
  }

  void advance() {
    int kind = random.between(1, 1000);
    if (kind <= 600) {
      logMillis += random.between(0, 40);
    } else if (kind <= 900) {
      logMillis += random.between(40, 400);
    } else if (kind <= 970) {
      logMillis += random.between(400, 3000);
    } else if (kind <= 996) {
      logMillis += random.between(3000, 20_000);
    } else if (kind <= 999) {
      logMillis += HOUR;
    } else {
      logMillis += (random.chance(50) ? 25 : 31 * 24) * HOUR;
    }
    index += random.chance(40) ? random.between(1, 3) : 0;
  }

  @Override
  public long logMillis() {
    return logMillis;
  }

  /** The time an entry states: now and then an earlier one. */
  long entryLogMillis() {
    return random.chance(3) ? Math.max(0, logMillis - random.between(1, 10_000)) : logMillis;
  }

  long wallMillis() {
    return 1_800_000_000_000L + logMillis + random.between(-50, 50);
  }

  @Override
  public long trueWallMillis() {
    return 1_800_000_000_000L + logMillis;
  }

  long index() {
    return index;
  }
}
