package io.seatkeeper.server.payment.pacing;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.replication.time.TimeSource;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tells from the payments that buyers attempt or await on this node whether a mode's provider is
 * down. Background checks do not count: many need no call, and one odd payment can fail them for
 * days.
 */
public final class ProviderOutages {
  /** Fewer may be bad luck. */
  private static final int MIN_UNANSWERED = 3;

  /** Without buyers, nothing shows that an outage is over. */
  private static final long FORGET_NANOS = Duration.ofMinutes(10).toNanos();

  private final TimeSource time;
  private final Map<Mode, Silence> silences = new ConcurrentHashMap<>();

  /** The attempts since the provider last answered one. */
  private record Silence(int attempts, long lastNanos) {}

  public ProviderOutages(TimeSource time) {
    this.time = time;
  }

  public void onAnswer(Mode mode) {
    silences.remove(mode);
  }

  public void onNoAnswer(Mode mode) {
    silences.merge(
        mode,
        new Silence(1, time.nanos()),
        (before, now) -> isRecent(before) ? new Silence(before.attempts + 1, now.lastNanos) : now);
  }

  /** Whether the latest attempt got no answer, however long ago. */
  public boolean wasLastUnanswered(Mode mode) {
    return silences.containsKey(mode);
  }

  public boolean isDown(Mode mode) {
    Silence silence = silences.get(mode);
    return silence != null && silence.attempts >= MIN_UNANSWERED && isRecent(silence);
  }

  /** Whether any mode's provider is down. Cheap enough to ask before every payment. */
  public boolean isAnyDown() {
    return isDown(Mode.LIVE) || isDown(Mode.TEST);
  }

  private boolean isRecent(Silence silence) {
    return time.nanos() - silence.lastNanos < FORGET_NANOS;
  }
}
