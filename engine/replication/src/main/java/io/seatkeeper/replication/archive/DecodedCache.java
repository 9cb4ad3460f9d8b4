package io.seatkeeper.replication.archive;

import io.seatkeeper.core.codec.ArchiveDecoder.Decoded;
import io.seatkeeper.core.state.Archive;
import java.util.LinkedHashMap;
import org.jspecify.annotations.Nullable;

/** The most recently used parts of archives, up to a size. Safe for concurrent use. */
final class DecodedCache {
  private final long capacityBytes;
  private final LinkedHashMap<Key, Decoded<?>> parts = new LinkedHashMap<>(16, 0.75f, true);
  private long bytes;

  /** Content never changes under its hash, so no entry is ever outdated. */
  record Key(String archive, long contentHash, String part) {
    static Key of(Archive archive, String part) {
      return new Key(archive.name(), archive.contentHash(), part);
    }
  }

  DecodedCache(long capacityBytes) {
    this.capacityBytes = capacityBytes;
  }

  synchronized @Nullable Object get(Key key) {
    Decoded<?> part = parts.get(key);
    return part == null ? null : part.value();
  }

  /** The newest part stays even if it is larger than the cache: its reader needs it again soon. */
  synchronized void put(Key key, Decoded<?> part) {
    Decoded<?> before = parts.put(key, part);
    bytes += part.heapBytes() - (before == null ? 0 : before.heapBytes());
    while (bytes > capacityBytes && parts.size() > 1) {
      bytes -= parts.pollFirstEntry().getValue().heapBytes();
    }
  }
}
