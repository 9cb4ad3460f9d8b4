package io.seatkeeper.server.ticketing.pdf;

import java.util.LinkedHashMap;
import java.util.Map;

/** A cache that evicts its least recently used entry. Not thread-safe. */
public final class RecentlyUsed<K, V> extends LinkedHashMap<K, V> {
  private final int capacity;

  public RecentlyUsed(int capacity) {
    super(0, 1, true);
    this.capacity = capacity;
  }

  @Override
  protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
    return size() > capacity;
  }
}
