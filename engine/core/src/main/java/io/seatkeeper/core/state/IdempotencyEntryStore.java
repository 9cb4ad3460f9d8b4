package io.seatkeeper.core.state;

import java.util.function.IntConsumer;

/**
 * Idempotency cache entries by number: pinned and evictable ones, each split into local entries and
 * those that arrived with a placement group. An arriving group therefore does not move the many
 * existing entries.
 */
final class IdempotencyEntryStore {
  /** The width of an entry number: the index of its sequence, then its position there. */
  static final int NUMBER_BITS = IdempotencyEntrySequence.POSITION_BITS + 2;

  /** Returned by {@link Cursor#next} at the end. */
  static final int NONE = -1;

  private static final int POSITION = (1 << IdempotencyEntrySequence.POSITION_BITS) - 1;
  private static final int EVICTABLE = 2;
  private static final int ARRIVED = 1;

  private final IdempotencyEntrySequence[] rows;

  IdempotencyEntryStore() {
    this(
        new IdempotencyEntrySequence(),
        new IdempotencyEntrySequence(),
        new IdempotencyEntrySequence(),
        new IdempotencyEntrySequence());
  }

  private IdempotencyEntryStore(IdempotencyEntrySequence... rows) {
    this.rows = rows;
  }

  int size() {
    return pinnedCount() + size(EVICTABLE);
  }

  int pinnedCount() {
    return size(0);
  }

  int evictableCount() {
    return size(EVICTABLE);
  }

  private int size(int kind) {
    return rows[kind].size() + rows[kind | ARRIVED].size();
  }

  /** The number of removed entries that still take memory. */
  int removedCount() {
    int count = 0;
    for (IdempotencyEntrySequence row : rows) {
      count += row.removedCount();
    }
    return count;
  }

  /** An independent copy. */
  IdempotencyEntryStore copy() {
    return new IdempotencyEntryStore(
        rows[0].copy(), rows[1].copy(), rows[2].copy(), rows[3].copy());
  }

  /** Appends a local entry, and returns its number. */
  int add(CachedOutcome request) {
    int kind = request.evictable() ? EVICTABLE : 0;
    add(rows[kind], request);
    return lastNumber(kind);
  }

  private static void add(IdempotencyEntrySequence row, CachedOutcome request) {
    row.reserveNext(request.logMillis())
        .add(request.key(), request.logMillis(), request.group(), request.outcome());
  }

  /** Copies an entry from another store, and returns its number here. */
  int add(IdempotencyEntryStore others, int number) {
    int kind = number >>> IdempotencyEntrySequence.POSITION_BITS & EVICTABLE;
    add(rows[kind], others, number);
    return lastNumber(kind);
  }

  private static void add(IdempotencyEntrySequence row, IdempotencyEntryStore others, int number) {
    row.reserveNext(others.logMillis(number))
        .add(others.chunk(number), IdempotencyEntrySequence.indexInChunk(number));
  }

  private int lastNumber(int kind) {
    return entryNumber(kind, rows[kind].endOffset() - 1);
  }

  private static int entryNumber(int row, long place) {
    return row << IdempotencyEntrySequence.POSITION_BITS | IdempotencyEntrySequence.position(place);
  }

  void remove(int number) {
    rows[number >>> IdempotencyEntrySequence.POSITION_BITS].remove(number & POSITION);
  }

  IdempotencyEntryChunk chunk(int number) {
    return rows[number >>> IdempotencyEntrySequence.POSITION_BITS].chunk(number & POSITION);
  }

  long logMillis(int number) {
    return chunk(number).logMillis(IdempotencyEntrySequence.indexInChunk(number));
  }

  String group(int number) {
    return chunk(number).group(IdempotencyEntrySequence.indexInChunk(number));
  }

  boolean isEvictable(int number) {
    return (number >>> IdempotencyEntrySequence.POSITION_BITS & EVICTABLE) != 0;
  }

  CachedOutcome get(int number) {
    return chunk(number).get(IdempotencyEntrySequence.indexInChunk(number), isEvictable(number));
  }

  /** Visits the numbers of a group's entries. */
  void forEachOfGroup(String group, IntConsumer consumer) {
    for (int row = 0; row < rows.length; row++) {
      int itsRow = row;
      rows[row].forEachOfGroup(
          group,
          position -> consumer.accept(itsRow << IdempotencyEntrySequence.POSITION_BITS | position));
    }
  }

  /**
   * Merges the entries that arrived with a group, each kind in time order.
   *
   * @param onRemoved receives the old numbers of earlier arrivals, which are renumbered
   * @param onAdded receives the new numbers of all arrivals
   */
  void mergeArrivals(IdempotencyEntryStore arrivals, IntConsumer onRemoved, IntConsumer onAdded) {
    for (int kind = 0; kind <= EVICTABLE; kind += EVICTABLE) {
      IdempotencyEntrySequence source = rows[kind | ARRIVED];
      for (long at = source.firstOffset(); at < source.endOffset(); at = source.nextOffset(at)) {
        onRemoved.accept(entryNumber(kind | ARRIVED, at));
      }
      IdempotencyEntrySequence sequence = new IdempotencyEntrySequence();
      IdempotencyEntryStore result = new IdempotencyEntryStore();
      result.rows[kind] = source;
      result.rows[kind | ARRIVED] = arrivals.rows[kind];
      Cursor cursor = result.cursor(kind != 0);
      for (int number = cursor.next(); number != NONE; number = cursor.next()) {
        add(sequence, result, number);
      }
      rows[kind | ARRIVED] = sequence;
      for (long at = sequence.firstOffset(); at < sequence.endOffset(); at++) {
        onAdded.accept(entryNumber(kind | ARRIVED, at));
      }
    }
  }

  /** Iterates over the entries of one kind, oldest first. */
  Cursor cursor(boolean evictable) {
    return new Cursor(evictable ? EVICTABLE : 0);
  }

  /**
   * Returns entry numbers in time order. On a tie the latest arrivals come first, so that the order
   * is the same after a snapshot has merged the two sequences.
   */
  final class Cursor {
    private final int kind;
    private long own;
    private long arrived;

    private Cursor(int kind) {
      this.kind = kind;
      this.own = rows[kind].firstOffset();
      this.arrived = rows[kind | ARRIVED].firstOffset();
    }

    /** The next number, or {@link #NONE}. */
    int next() {
      IdempotencyEntrySequence ownRow = rows[kind];
      IdempotencyEntrySequence arrivedRow = rows[kind | ARRIVED];
      boolean hasOwn = own < ownRow.endOffset();
      boolean hasArrived = arrived < arrivedRow.endOffset();
      if (hasArrived && (!hasOwn || arrivedRow.logMillis(arrived) <= ownRow.logMillis(own))) {
        long place = arrived;
        arrived = arrivedRow.nextOffset(place);
        return entryNumber(kind | ARRIVED, place);
      }
      if (!hasOwn) {
        return NONE;
      }
      long place = own;
      own = ownRow.nextOffset(place);
      return entryNumber(kind, place);
    }
  }
}
