package io.seatkeeper.server.cache;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A map that always keeps its newest entries, for limits and for records that must not be lost
 * early. {@link BoundedCache} gives no such guarantee. Not thread-safe.
 */
public final class BoundedMap<K, V> extends LinkedHashMap<K, V> {

  private final int capacity;

  private BoundedMap(int capacity, boolean accessOrder) {
    super(16, 0.75f, accessOrder);
    this.capacity = capacity;
  }

  /** Evicts the least recently used entry. */
  public static <K, V> BoundedMap<K, V> lru(int capacity) {
    return new BoundedMap<>(capacity, true);
  }

  /** Evicts the entry that was inserted first. */
  public static <K, V> BoundedMap<K, V> fifo(int capacity) {
    return new BoundedMap<>(capacity, false);
  }

  @Override
  protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
    return size() > capacity;
  }
}
