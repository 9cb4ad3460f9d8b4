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

  public int firmSize() {
    return rows.firmSize();
  }

  @Override
  public Iterator<CachedOutcome> iterator() {
    return new Each();
  }

  private final class Each implements Iterator<CachedOutcome> {
    private final IdempotencyEntryStore.Walk firm = rows.walk(false);
    private final IdempotencyEntryStore.Walk light = rows.walk(true);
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
      return rows.get(left-- > rows.lightSize() ? firm.next() : light.next());
    }
  }
}
