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

  /** Returned by {@link Walk#next} at the end. */
  static final int NONE = -1;

  private static final int POSITION = (1 << IdempotencyEntrySequence.POSITION_BITS) - 1;
  private static final int LIGHT = 2;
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
    return firmSize() + size(LIGHT);
  }

  int firmSize() {
    return size(0);
  }

  int lightSize() {
    return size(LIGHT);
  }

  private int size(int kind) {
    return rows[kind].size() + rows[kind | ARRIVED].size();
  }

  /** The number of removed entries that still take memory. */
  int emptied() {
    int emptied = 0;
    for (IdempotencyEntrySequence row : rows) {
      emptied += row.emptied();
    }
    return emptied;
  }

  /** An independent copy. */
  IdempotencyEntryStore copy() {
    return new IdempotencyEntryStore(
        rows[0].copy(), rows[1].copy(), rows[2].copy(), rows[3].copy());
  }

  /** Appends a local entry, and returns its number. */
  int add(CachedOutcome request) {
    int kind = request.light() ? LIGHT : 0;
    add(rows[kind], request);
    return last(kind);
  }

  private static void add(IdempotencyEntrySequence row, CachedOutcome request) {
    row.next(request.logMillis())
        .add(request.key(), request.logMillis(), request.group(), request.outcome());
  }

  /** Copies an entry from another store, and returns its number here. */
  int add(IdempotencyEntryStore others, int number) {
    int kind = number >>> IdempotencyEntrySequence.POSITION_BITS & LIGHT;
    add(rows[kind], others, number);
    return last(kind);
  }

  private static void add(IdempotencyEntrySequence row, IdempotencyEntryStore others, int number) {
    row.next(others.logMillis(number))
        .add(others.chunk(number), IdempotencyEntrySequence.in(number));
  }

  private int last(int kind) {
    return number(kind, rows[kind].end() - 1);
  }

  private static int number(int row, long place) {
    return row << IdempotencyEntrySequence.POSITION_BITS | IdempotencyEntrySequence.position(place);
  }

  void remove(int number) {
    rows[number >>> IdempotencyEntrySequence.POSITION_BITS].remove(number & POSITION);
  }

  IdempotencyEntryChunk chunk(int number) {
    return rows[number >>> IdempotencyEntrySequence.POSITION_BITS].chunk(number & POSITION);
  }

  long logMillis(int number) {
    return chunk(number).logMillis(IdempotencyEntrySequence.in(number));
  }

  String group(int number) {
    return chunk(number).group(IdempotencyEntrySequence.in(number));
  }

  boolean isLight(int number) {
    return (number >>> IdempotencyEntrySequence.POSITION_BITS & LIGHT) != 0;
  }

  CachedOutcome get(int number) {
    return chunk(number).get(IdempotencyEntrySequence.in(number), isLight(number));
  }

  /** Visits the numbers of a group's entries. */
  void each(String group, IntConsumer consumer) {
    for (int row = 0; row < rows.length; row++) {
      int itsRow = row;
      rows[row].each(
          group,
          position -> consumer.accept(itsRow << IdempotencyEntrySequence.POSITION_BITS | position));
    }
  }

  /**
   * Merges the entries that arrived with a group, each kind in time order.
   *
   * @param gone receives the old numbers of earlier arrivals, which are renumbered
   * @param added receives the new numbers of all arrivals
   */
  void arrive(IdempotencyEntryStore arriving, IntConsumer gone, IntConsumer added) {
    for (int kind = 0; kind <= LIGHT; kind += LIGHT) {
      IdempotencyEntrySequence earlier = rows[kind | ARRIVED];
      for (long at = earlier.first(); at < earlier.end(); at = earlier.after(at)) {
        gone.accept(number(kind | ARRIVED, at));
      }
      IdempotencyEntrySequence merged = new IdempotencyEntrySequence();
      IdempotencyEntryStore both = new IdempotencyEntryStore();
      both.rows[kind] = earlier;
      both.rows[kind | ARRIVED] = arriving.rows[kind];
      Walk walk = both.walk(kind != 0);
      for (int number = walk.next(); number != NONE; number = walk.next()) {
        add(merged, both, number);
      }
      rows[kind | ARRIVED] = merged;
      for (long at = merged.first(); at < merged.end(); at++) {
        added.accept(number(kind | ARRIVED, at));
      }
    }
  }

  /** Iterates over the entries of one kind, oldest first. */
  Walk walk(boolean light) {
    return new Walk(light ? LIGHT : 0);
  }

  /**
   * Returns entry numbers in time order. On a tie the latest arrivals come first, so that the order
   * is the same after a snapshot has merged the two sequences.
   */
  final class Walk {
    private final int kind;
    private long own;
    private long arrived;

    private Walk(int kind) {
      this.kind = kind;
      this.own = rows[kind].first();
      this.arrived = rows[kind | ARRIVED].first();
    }

    /** The next number, or {@link #NONE}. */
    int next() {
      IdempotencyEntrySequence ownRow = rows[kind];
      IdempotencyEntrySequence arrivedRow = rows[kind | ARRIVED];
      boolean hasOwn = own < ownRow.end();
      boolean hasArrived = arrived < arrivedRow.end();
      if (hasArrived && (!hasOwn || arrivedRow.logMillis(arrived) <= ownRow.logMillis(own))) {
        long place = arrived;
        arrived = arrivedRow.after(place);
        return number(kind | ARRIVED, place);
      }
      if (!hasOwn) {
        return NONE;
      }
      long place = own;
      own = ownRow.after(place);
      return number(kind, place);
    }
  }
}
