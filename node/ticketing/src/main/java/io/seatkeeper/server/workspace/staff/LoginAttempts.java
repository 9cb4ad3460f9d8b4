package io.seatkeeper.server.workspace.staff;

import io.avaje.jsonb.Json;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * An account's wrong passwords, by where they came from. Sources that have known the password have
 * allowances of their own, so strangers cannot use those up.
 *
 * @param trusted the latest sources that have known the password, the newest last
 */
@Json
record LoginAttempts(List<String> trusted, List<Failures> failures) {
  static final LoginAttempts NONE = new LoginAttempts(List.of(), List.of());

  /** The source of requests that already have a session of the account. */
  static final String SESSION = "session";

  static final int MAX_PER_SOURCE = 20;
  static final int MAX_UNTRUSTED = 100;
  static final Duration RETENTION = Duration.ofDays(30);

  private static final int MAX_TRUSTED_SOURCES = 5;

  /** Consecutive wrong passwords from one source. */
  @Json
  record Failures(String source, int count, long lastMillis) {
    long expiryMillis() {
      return lastMillis + RETENTION.toMillis();
    }
  }

  /** The delay before a source's next attempt; 0 or less for none. */
  long waitMillis(String source, long nowMillis) {
    Failures sourceFailures = failuresFrom(source, nowMillis);
    long until =
        sourceFailures.count >= MAX_PER_SOURCE
            ? sourceFailures.expiryMillis()
            : SecondFactor.lockedUntil(sourceFailures.count, sourceFailures.lastMillis);
    List<Failures> strangers =
        unexpiredFailures(nowMillis).filter(entry -> !isTrusted(entry.source)).toList();
    if (!isTrusted(source) && strangers.stream().mapToInt(Failures::count).sum() >= MAX_UNTRUSTED) {
      until = Math.max(until, strangers.getFirst().expiryMillis());
    }
    return until - nowMillis;
  }

  LoginAttempts afterFailure(String source, long nowMillis) {
    Failures failures = new Failures(source, failuresFrom(source, nowMillis).count + 1, nowMillis);
    return new LoginAttempts(
        trusted, Stream.concat(failuresExcept(source, nowMillis), Stream.of(failures)).toList());
  }

  LoginAttempts afterSuccess(String source, long nowMillis) {
    List<String> sources = new ArrayList<>(trusted);
    if (!source.equals(SESSION)) {
      sources.remove(source);
      sources.add(source);
    }
    return new LoginAttempts(
        sources.subList(Math.max(0, sources.size() - MAX_TRUSTED_SOURCES), sources.size()),
        failuresExcept(source, nowMillis).toList());
  }

  private boolean isTrusted(String source) {
    return source.equals(SESSION) || trusted.contains(source);
  }

  private Failures failuresFrom(String source, long nowMillis) {
    return unexpiredFailures(nowMillis)
        .filter(entry -> entry.source.equals(source))
        .findFirst()
        .orElse(new Failures(source, 0, 0));
  }

  private Stream<Failures> failuresExcept(String source, long nowMillis) {
    return unexpiredFailures(nowMillis).filter(entry -> !entry.source.equals(source));
  }

  private Stream<Failures> unexpiredFailures(long nowMillis) {
    return failures.stream().filter(entry -> entry.expiryMillis() > nowMillis);
  }
}
