package io.seatkeeper.core.state;

import java.util.Iterator;
import java.util.NoSuchElementException;

/**
 * A copy of the idempotency cache, for snapshots and exports: first the entries that are never
 * evicted early, then the light ones, each oldest first.
 */
public record RequestsImage(RequestRows rows) implements Iterable<CachedOutcome> {
  /** Nothing yet. */
  public RequestsImage() {
    this(new RequestRows());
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
    private final RequestRows.Walk firm = rows.walk(false);
    private final RequestRows.Walk light = rows.walk(true);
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
