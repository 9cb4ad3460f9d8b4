package io.seatkeeper.server.scheduling;

/**
 * The delay before a restart: {@code firstMillis}, doubled for each consecutive run shorter than
 * {@code stableMillis}, up to {@code maxMillis}.
 */
public record Backoff(long firstMillis, long maxMillis, long stableMillis) {
  /** Restarts a node promptly after a stable run, and every ten seconds in a crash loop. */
  public static final Backoff NODE = new Backoff(250, 10_000, 20_000);

  private static final int MAX_DOUBLINGS = 30;

  /** {@link #NODE}, with a pause of at least so long before every start. */
  public static Backoff atLeast(long millis) {
    return new Backoff(
        Math.max(NODE.firstMillis, millis), Math.max(NODE.maxMillis, millis), NODE.stableMillis);
  }

  /** Whether a run was long enough to reset the backoff. */
  public boolean isStableRun(long ranMillis) {
    return ranMillis >= stableMillis;
  }

  /**
   * The pause before the next start.
   *
   * @param shortRuns how many runs in a row were too short, the last one included; 0 for none
   */
  public long pauseMillis(int shortRuns) {
    int doublings = Math.clamp(shortRuns - 1, 0, MAX_DOUBLINGS);
    return Math.min(maxMillis, firstMillis << doublings);
  }
}
