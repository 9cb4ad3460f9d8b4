package io.seatkeeper.core.state;

import java.util.Iterator;
import java.util.NoSuchElementException;

/**
 * A copy of the idempotency cache, for snapshots and exports: first the entries that are never
 * evicted early, then the evictable ones, each oldest first.
 */
public record IdempotencyCacheSnapshot(IdempotencyEntryStore rows)
    implements Iterable<CachedOutcome> {
  public IdempotencyCacheSnapshot() {
    this(new IdempotencyEntryStore());
  }

  /** Appends an entry; only while the snapshot is being built. */
  public void add(CachedOutcome request) {
    rows.add(request);
  }

  public int size() {
    return rows.size();
  }

  public int pinnedCount() {
    return rows.pinnedCount();
  }

  @Override
  public Iterator<CachedOutcome> iterator() {
    return new EntryIterator();
  }

  private final class EntryIterator implements Iterator<CachedOutcome> {
    private final IdempotencyEntryStore.Cursor pinned = rows.cursor(false);
    private final IdempotencyEntryStore.Cursor evictable = rows.cursor(true);
    private int left = rows.size();

    @Override
    public boolean hasNext() {
      return left > 0;
    }

    @Override
    public CachedOutcome next() {
      if (left == 0) {
        throw new NoSuchElementException();
      }
      return rows.get(left-- > rows.evictableCount() ? pinned.next() : evictable.next());
    }
  }
}
