package io.seatkeeper.server.mail.limits;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/** Counts the emails of the last hour against several limits at once. Thread-safe. */
final class MailAllowances {
  private static final long HOUR_MILLIS = Duration.ofHours(1).toMillis();

  /** By scope, when each email was counted, the oldest first. The least recent scope is first. */
  private final SequencedMap<String, SequencedMap<String, Long>> scopes = new LinkedHashMap<>();

  private long repeats;

  /** A network, order or event, and how many emails it may cause in an hour. */
  record Limit(String scope, long perHour) {}

  /**
   * Counts an email against all limits, or against none if one is reached.
   *
   * @param once whether an address that is already counted is free
   * @return 0, or the milliseconds until it would be counted
   */
  synchronized long tryAcquire(List<Limit> limits, String address, boolean once, long nowMillis) {
    while (!scopes.isEmpty()
        && mailsInLastHour(scopes.firstEntry().getKey(), nowMillis).isEmpty()) {
      scopes.pollFirstEntry();
    }
    List<Limit> dueLimits =
        limits.stream()
            .filter(limit -> !once || !mailsInLastHour(limit.scope, nowMillis).containsKey(address))
            .toList();
    for (Limit limit : dueLimits) {
      SequencedMap<String, Long> recentMails = mailsInLastHour(limit.scope, nowMillis);
      if (recentMails.size() >= limit.perHour) {
        return recentMails.firstEntry().getValue() + HOUR_MILLIS - nowMillis;
      }
    }
    for (Limit limit : dueLimits) {
      SequencedMap<String, Long> counted = mailsInLastHour(limit.scope, nowMillis);
      counted.put(counted.containsKey(address) ? "repeat " + repeats++ : address, nowMillis);
      scopes.putLast(limit.scope, counted);
    }
    return 0;
  }

  /** Stops counting the first email to an address. */
  synchronized void release(List<Limit> limits, String address, long nowMillis) {
    limits.forEach(limit -> mailsInLastHour(limit.scope, nowMillis).remove(address));
  }

  private SequencedMap<String, Long> mailsInLastHour(String scope, long nowMillis) {
    SequencedMap<String, Long> sendTimes = scopes.getOrDefault(scope, new LinkedHashMap<>());
    while (!sendTimes.isEmpty() && nowMillis - sendTimes.firstEntry().getValue() >= HOUR_MILLIS) {
      sendTimes.pollFirstEntry();
    }
    return sendTimes;
  }
}
