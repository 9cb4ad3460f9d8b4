package io.seatkeeper.server.mail.outbox;

import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.personaldata.store.MailOutbox.Waiting;
import io.seatkeeper.server.retry.RetryPolicy;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Tracks when each queued email may be sent again. Thread-safe. */
final class MailBackoff {
  private static final RetryPolicy RETRIES =
      new RetryPolicy(Duration.ofSeconds(1), Duration.ofMinutes(5));

  /** For a single email that the server defers while it accepts others. */
  private static final RetryPolicy DEFERRED_RETRIES =
      new RetryPolicy(RETRIES.initialDelay(), Duration.ofMinutes(30));

  private final TimeSource time;
  private final Map<MailKey, Delay> delays = new ConcurrentHashMap<>();

  /** The orders with an email in flight. The next email depends on the content of that one. */
  private final Set<List<String>> busyOrders = ConcurrentHashMap.newKeySet();

  private record MailKey(String workspace, String group, String order, String kind, long number) {
    static MailKey of(Waiting waiting) {
      return new MailKey(
          waiting.workspace(),
          waiting.group(),
          waiting.mail().order(),
          waiting.mail().kind(),
          waiting.mail().number());
    }
  }

  /**
   * A delay until a moment of the node's monotonic clock.
   *
   * @param failures consecutive failed attempts
   * @param deferred whether the server temporarily rejected the email
   */
  record Delay(long untilNanos, int failures, boolean deferred) {
    static final Delay NONE = new Delay(0, 0, false);

    boolean hasElapsed(long nowNanos) {
      return equals(NONE) || nowNanos - untilNanos >= 0;
    }

    Delay afterFailure(long nowNanos) {
      return backOff(nowNanos, RETRIES, deferred);
    }

    Delay afterDeferral(long nowNanos) {
      return backOff(nowNanos, DEFERRED_RETRIES, true);
    }

    private Delay backOff(long nowNanos, RetryPolicy policy, boolean isDeferred) {
      return new Delay(nowNanos + policy.delay(failures + 1).toNanos(), failures + 1, isDeferred);
    }
  }

  MailBackoff(TimeSource time) {
    this.time = time;
  }

  boolean isDue(Waiting mail) {
    // In this order, because end() stores the delay before it frees the order.
    return !busyOrders.contains(orderKey(mail)) && delayOf(mail).hasElapsed(time.nanos());
  }

  boolean isDeferred(Waiting mail) {
    return delayOf(mail).deferred();
  }

  /** Marks an email as in flight until {@link #endAttempt}, and returns its previous delay. */
  Delay beginAttempt(Waiting mail) {
    busyOrders.add(orderKey(mail));
    return delayOf(mail);
  }

  void endAttempt(Waiting mail, Delay next) {
    delays.put(MailKey.of(mail), next);
    busyOrders.remove(orderKey(mail));
  }

  /** Drops the expired delays of emails that are no longer queued. */
  void evictUnqueued(List<Waiting> queuedMails) {
    Set<MailKey> staleKeys = new HashSet<>(delays.keySet());
    queuedMails.forEach(mail -> staleKeys.remove(MailKey.of(mail)));
    for (MailKey name : staleKeys) {
      delays.computeIfPresent(name, (_, delay) -> delay.hasElapsed(time.nanos()) ? null : delay);
    }
  }

  private Delay delayOf(Waiting mail) {
    return delays.getOrDefault(MailKey.of(mail), Delay.NONE);
  }

  private static List<String> orderKey(Waiting mail) {
    return List.of(mail.workspace(), mail.group(), mail.mail().order());
  }
}
