package io.seatkeeper.core.state;

import java.util.Iterator;
import java.util.NoSuchElementException;

/**
 * A copy of the idempotency cache, for snapshots and exports: first the entries that are never
 * evicted early, then the light ones, each oldest first.
 */
public record IdempotencyCacheSnapshot(IdempotencyEntryStore rows)
    implements Iterable<CachedOutcome> {
  /** Nothing yet. */
  public IdempotencyCacheSnapshot() {
    this(new IdempotencyEntryStore());
  }

  /** Adds one behind all others of its kind, while the image is made. */
  public void add(CachedOutcome request) {
    rows.add(request);
  }

  /** How many there are. */
  public int size() {
    return rows.size();
  }

  /** How many of them are not light. */
  public int firmSize() {
    return rows.firmSize();
  }

  @Override
  public Iterator<CachedOutcome> iterator() {
    return new Each();
  }

  /** Unpacks one after the other. */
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
