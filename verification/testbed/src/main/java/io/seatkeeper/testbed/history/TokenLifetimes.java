package io.seatkeeper.testbed.history;

import io.seatkeeper.testbed.history.HistoryEntry.Action;
import io.seatkeeper.testbed.history.HistoryEntry.Ending;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The lifetime of each hold token in a history, across all objects. */
final class TokenLifetimes {
  private final Map<String, Lifetime> lives = new HashMap<>();
  private long firstWildcardMicros = ObjectOperation.NEVER;

  /** One token's requests, and the bounds of its expiry. */
  static final class Lifetime {
    private final List<HistoryEntry> entries = new ArrayList<>();
    private long earliestEndMicros = ObjectOperation.EVER;
    private long latestEndMicros = ObjectOperation.NEVER;

    /** All that was asked for the token, in the order of the lines. */
    List<HistoryEntry> entries() {
      return entries;
    }

    /** Before this moment it cannot have ended by itself. */
    long earliestEndMicros() {
      return earliestEndMicros;
    }

    /** After this moment it must have ended; {@link ObjectOperation#NEVER} when nobody can tell. */
    long latestEndMicros() {
      return Math.max(earliestEndMicros, latestEndMicros);
    }

    /** Returns the requests that ended it or may have. */
    List<HistoryEntry> endRequests() {
      return entries.stream()
          .filter(entry -> entry.action() == Action.END && entry.ending() != Ending.REFUSED)
          .toList();
    }

    /** Returns the best-available requests with an unknown outcome. */
    List<HistoryEntry> unknownBestHolds() {
      return entries.stream().filter(TokenLifetimes::isWildcard).toList();
    }
  }

  TokenLifetimes(HistoryFile file) {
    HoldExpiryBounds clock = new HoldExpiryBounds(file.entries());
    for (HistoryEntry entry : file.entries()) {
      if (entry.token().isEmpty() || entry.action() == Action.TOKEN) {
        continue;
      }
      Lifetime life = lives.computeIfAbsent(entry.token(), _ -> new Lifetime());
      life.entries.add(entry);
      if (isWildcard(entry)) {
        firstWildcardMicros = Math.min(firstWildcardMicros, entry.startMicros());
      }
      if (entry.ok() && (entry.action() == Action.HOLD || entry.action() == Action.BEST)) {
        long earliest = HoldExpiryBounds.earliestEndMicros(entry);
        life.earliestEndMicros = Math.max(life.earliestEndMicros, earliest);
        life.latestEndMicros = Math.min(life.latestEndMicros, clock.latestEndMicros(entry));
      }
    }
  }

  static boolean isWildcard(HistoryEntry entry) {
    return entry.action() == Action.BEST && entry.ending() == Ending.OPEN;
  }

  Lifetime lifetimeOf(String token) {
    return lives.getOrDefault(token, new Lifetime());
  }

  Map<String, Lifetime> byToken() {
    return lives;
  }

  /**
   * Returns the start of the first best-available request with an unknown outcome; usually {@link
   * ObjectOperation#NEVER}.
   */
  long firstWildcardMicros() {
    return firstWildcardMicros;
  }
}
