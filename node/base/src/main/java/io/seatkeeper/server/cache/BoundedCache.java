package io.seatkeeper.server.cache;

import com.github.benmanes.caffeine.cache.Caffeine;
import java.util.concurrent.ConcurrentMap;

/**
 * Creates the caches of values that can be computed again. A full cache keeps the entries that are
 * read most often, so it may drop one that was just added. Where that matters, use {@link
 * BoundedMap}.
 */
public final class BoundedCache {
  private BoundedCache() {}

  public static <K, V> ConcurrentMap<K, V> of(int maxEntries) {
    // The writing thread evicts. By default Caffeine wakes a thread of the common pool after each
    // write, which takes about ten times as much CPU.
    return Caffeine.newBuilder()
        .executor(Runnable::run)
        .maximumSize(maxEntries)
        .<K, V>build()
        .asMap();
  }
}
