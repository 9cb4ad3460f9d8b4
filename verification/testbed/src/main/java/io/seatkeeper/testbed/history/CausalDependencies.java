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
  private final Map<Integer, Cover> covers = new HashMap<>();

  /** A client's lines up to one of them. */
  private record Cover(int fan, int line) {}

  CausalDependencies(List<HistoryEntry> entries) {
    Map<Integer, Map<String, Integer>> ownLines = new HashMap<>();
    Map<String, List<HistoryEntry>> givenBy = new HashMap<>();
    for (HistoryEntry entry : entries) {
      if (!entry.causal().isEmpty()) {
        givenBy.computeIfAbsent(entry.causal(), _ -> new ArrayList<>()).add(entry);
      }
    }
    for (HistoryEntry entry : entries) {
      Map<String, Integer> own = ownLines.computeIfAbsent(entry.fan(), _ -> new HashMap<>());
      if (entry.action().isRead() && entry.ok() && !entry.after().isEmpty()) {
        Integer line = own.get(entry.after());
        Cover cover =
            line != null
                ? new Cover(entry.fan(), line)
                : foreign(entry, givenBy.getOrDefault(entry.after(), List.of()));
        if (cover != null) {
          covers.put(entry.line(), cover);
        }
      }
      if (!entry.causal().isEmpty()) {
        own.put(entry.causal(), entry.line());
      }
    }
  }

  private static @Nullable Cover foreign(HistoryEntry read, List<HistoryEntry> givers) {
    for (HistoryEntry giver : givers) {
      if (giver.endMicros() <= read.startMicros()) {
        return new Cover(giver.fan(), giver.line());
      }
    }
    return null;
  }

  /** Whether a read must show what another request did or showed. */
  boolean isCause(HistoryEntry read, HistoryEntry earlier) {
    if (earlier.causal().isEmpty() || !earlier.ok()) {
      return false;
    }
    if (read.reading() == HistoryEntry.Reading.NEWEST) {
      return !earlier.action().isRead() && earlier.endMicros() <= read.startMicros();
    }
    Cover cover = covers.get(read.line());
    return cover != null
        && earlier.fan() == cover.fan()
        && earlier.line() <= cover.line()
        && earlier.line() != read.line();
  }
}
