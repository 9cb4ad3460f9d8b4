package io.seatkeeper.server.state.watch;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/** A set of keys, each with the time at which it is due. For one thread. */
final class DeadlineQueue<K> {
  private final Map<K, Long> deadlines = new HashMap<>();
  private final NavigableMap<Long, Set<K>> keysByDeadline = new TreeMap<>();

  /** A key that is already queued keeps the earlier deadline. */
  void add(K key, long millis) {
    Long before = deadlines.get(key);
    if (before != null) {
      if (before <= millis) {
        return;
      }
      Set<K> others = Objects.requireNonNull(keysByDeadline.get(before));
      others.remove(key);
      if (others.isEmpty()) {
        keysByDeadline.remove(before);
      }
    }
    deadlines.put(key, millis);
    keysByDeadline.computeIfAbsent(millis, _ -> new LinkedHashSet<>()).add(key);
  }

  List<K> removeDue(long nowMillis) {
    List<K> dueKeys = new ArrayList<>();
    while (!keysByDeadline.isEmpty() && keysByDeadline.firstKey() <= nowMillis) {
      dueKeys.addAll(keysByDeadline.pollFirstEntry().getValue());
    }
    dueKeys.forEach(deadlines::remove);
    return dueKeys;
  }

  void clear() {
    deadlines.clear();
    keysByDeadline.clear();
  }
}
