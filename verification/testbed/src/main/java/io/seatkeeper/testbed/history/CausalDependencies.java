package io.seatkeeper.testbed.history;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Determines what each read with a causal token must show: everything that its client, or the
 * client that received the token, had been told by then.
 *
 * <p>A response without a causal token belongs to no client's session, because no read can ask for
 * a state at least as new.
 */
final class CausalDependencies {
  private final Map<Integer, SessionPrefix> covers = new HashMap<>();

  /** A client's lines up to one of them. */
  private record SessionPrefix(int fan, int line) {}

  CausalDependencies(List<HistoryEntry> entries) {
    Map<Integer, Map<String, Integer>> ownLines = new HashMap<>();
    Map<String, List<HistoryEntry>> givenBy = new HashMap<>();
    for (HistoryEntry entry : entries) {
      if (!entry.receivedToken().isEmpty()) {
        givenBy.computeIfAbsent(entry.receivedToken(), _ -> new ArrayList<>()).add(entry);
      }
    }
    for (HistoryEntry entry : entries) {
      Map<String, Integer> fanLines = ownLines.computeIfAbsent(entry.fan(), _ -> new HashMap<>());
      if (entry.action().isRead() && entry.ok() && !entry.sentToken().isEmpty()) {
        Integer line = fanLines.get(entry.sentToken());
        SessionPrefix cover =
            line != null
                ? new SessionPrefix(entry.fan(), line)
                : findTokenSource(entry, givenBy.getOrDefault(entry.sentToken(), List.of()));
        if (cover != null) {
          covers.put(entry.line(), cover);
        }
      }
      if (!entry.receivedToken().isEmpty()) {
        fanLines.put(entry.receivedToken(), entry.line());
      }
    }
  }

  private static @Nullable SessionPrefix findTokenSource(
      HistoryEntry read, List<HistoryEntry> givers) {
    for (HistoryEntry giver : givers) {
      if (giver.endMicros() <= read.startMicros()) {
        return new SessionPrefix(giver.fan(), giver.line());
      }
    }
    return null;
  }

  /** Whether a read must show what another request did or showed. */
  boolean isCause(HistoryEntry read, HistoryEntry earlierEntry) {
    if (earlierEntry.receivedToken().isEmpty() || !earlierEntry.ok()) {
      return false;
    }
    if (read.reading() == HistoryEntry.Consistency.NEWEST) {
      return !earlierEntry.action().isRead() && earlierEntry.endMicros() <= read.startMicros();
    }
    SessionPrefix cover = covers.get(read.line());
    return cover != null
        && earlierEntry.fan() == cover.fan()
        && earlierEntry.line() <= cover.line()
        && earlierEntry.line() != read.line();
  }
}
