package io.seatkeeper.core.state;

import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.hash.StateHash;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.Entered;
import io.seatkeeper.core.outcome.Outcome.ObjectsHeld;
import io.seatkeeper.core.outcome.Outcome.OrderOpened;
import io.seatkeeper.core.outcome.Outcome.TokenExtended;
import org.agrona.collections.IntArrayList;

/**
 * The idempotency cache: the outcomes of requests with idempotency keys, for a window of log time.
 * Stored compactly in insertion order, and indexed by request identity.
 *
 * <p>Evictable outcomes may be dropped early, oldest first, to make room; pinned ones never are.
 * Each outcome records its placement group, if any, so that it can move with the group.
 */
public final class OutcomeCache {
  public static final int DEFAULT_CAPACITY = 2_000_000;

  /** The default retention of an outcome, in log time. */
  public static final long DEFAULT_WINDOW_MILLIS = 24L * 60 * 60 * 1000;

  /**
   * Bounds the evictions per new outcome, so that no command stalls after the capacity is lowered.
   */
  public static final int MAX_EVICTIONS_PER_PUT = 16;

  /**
   * Only this many of the newest evictable outcomes are considered for a group's export. Older ones
   * are unlikely to be retried, and a long sale has too many to send.
   */
  private static final int MAX_EXPORTED_EVICTABLE = 500_000;

  private final StateHash hash;
  private final IdempotencyEntryIndex index = new IdempotencyEntryIndex(new Identities());
  private IdempotencyEntryStore rows = new IdempotencyEntryStore();

  /** This cache's share of the state hash. */
  private long sum;

  OutcomeCache(StateHash hash) {
    this.hash = hash;
  }

  public int size() {
    return rows.size();
  }

  /** The number of outcomes that are never evicted before their window ends. */
  public int pinnedCount() {
    return rows.pinnedCount();
  }

  /** The entry number for a request's identity, or -1. */
  public int find(RequestKey key) {
    return index.find(key.identityHigh(), key.identityLow());
  }

  /** Whether the request with a number had the same method, path and body. */
  public boolean hasDigestOf(int number, RequestKey key) {
    return rows.chunk(number).hasDigestOf(IdempotencyEntrySequence.indexInChunk(number), key);
  }

  /** The outcome for an entry number from {@link #find}. */
  public Outcome outcome(int number) {
    return rows.get(number).outcome();
  }

  /** Evicts outcomes until one more fits, but at most {@link #MAX_EVICTIONS_PER_PUT}. */
  public void evictToFit(int capacity) {
    int left = MAX_EVICTIONS_PER_PUT;
    while (left > 0 && size() >= capacity && rows.evictableCount() > 0) {
      evict(rows.cursor(true).next());
      left--;
    }
  }

  /** Caches an outcome; its key must be new. */
  public void put(CachedOutcome request) {
    index.add(rows.add(request));
    setHashSum(sum + StateHashTerms.cachedOutcome(request));
  }

  /** Evicts the outcomes cached at or before a log time. */
  public void evictUntil(long lastLogMillis) {
    evictUntil(false, lastLogMillis);
    evictUntil(true, lastLogMillis);
  }

  private void evictUntil(boolean evictable, long lastLogMillis) {
    int oldest = rows.cursor(evictable).next();
    while (oldest != IdempotencyEntryStore.NONE && rows.logMillis(oldest) <= lastLogMillis) {
      evict(oldest);
      oldest = rows.cursor(evictable).next();
    }
  }

  private void evict(int number) {
    setHashSum(sum - StateHashTerms.cachedOutcome(rows.get(number)));
    index.remove(number);
    rows.remove(number);
  }

  private void setHashSum(long newSum) {
    hash.replace(sum, newSum);
    sum = newSum;
  }

  long sumHashTerms() {
    return sumHashTerms(rows);
  }

  private static long sumHashTerms(IdempotencyEntryStore rows) {
    long terms = 0;
    for (CachedOutcome request : new IdempotencyCacheSnapshot(rows)) {
      terms += StateHashTerms.cachedOutcome(request);
    }
    return terms;
  }

  /** A cheap copy that shares the immutable chunks. */
  IdempotencyCacheSnapshot snapshot() {
    return new IdempotencyCacheSnapshot(rows.copy());
  }

  /**
   * Exports the outcomes of a group, and those without a group.
   *
   * @param sinceLogMillis the time to which all exported times are relative
   */
  IdempotencyCacheSnapshot exportGroup(String group, long sinceLogMillis) {
    IdempotencyCacheSnapshot export = new IdempotencyCacheSnapshot();
    addToExport(group, sinceLogMillis, false, export);
    addToExport(group, sinceLogMillis, true, export);
    return export;
  }

  private void addToExport(
      String group, long sinceLogMillis, boolean evictable, IdempotencyCacheSnapshot export) {
    int skipCount = evictable ? rows.evictableCount() - MAX_EXPORTED_EVICTABLE : 0;
    IdempotencyEntryStore.Cursor cursor = rows.cursor(evictable);
    for (int number = cursor.next(); number != IdempotencyEntryStore.NONE; number = cursor.next()) {
      String other = rows.group(number);
      if (skipCount-- <= 0 && (other.isEmpty() || other.equals(group))) {
        CachedOutcome request = rows.get(number);
        export.add(
            new CachedOutcome(
                request.key(),
                sinceLogMillis - request.logMillis(),
                other,
                evictable,
                shiftDeadline(request.outcome(), -sinceLogMillis)));
      }
    }
  }

  void evictGroup(String group) {
    if (group.isEmpty()) {
      return;
    }
    IntArrayList evictedEntries = new IntArrayList();
    rows.forEachOfGroup(group, evictedEntries::addInt);
    if (evictedEntries.size() + rows.removedCount() <= rows.size() - evictedEntries.size()) {
      evictedEntries.forEachInt(this::evict);
    } else {
      rebuildWithout(group);
    }
  }

  /** Rebuilds the cache without a group, which is cheaper when most entries leave. */
  private void rebuildWithout(String group) {
    IdempotencyEntryStore survivors = new IdempotencyEntryStore();
    for (boolean evictable : new boolean[] {false, true}) {
      IdempotencyEntryStore.Cursor cursor = rows.cursor(evictable);
      for (int number = cursor.next();
          number != IdempotencyEntryStore.NONE;
          number = cursor.next()) {
        if (!rows.group(number).equals(group)) {
          survivors.add(rows, number);
        }
      }
    }
    restore(survivors);
  }

  /** The number of pinned entries that merging an export would add. */
  public int countNewPinned(IdempotencyCacheSnapshot others) {
    int count = 0;
    for (CachedOutcome request : others) {
      int entry = request.evictable() ? IdempotencyEntryStore.NONE : find(request.key());
      count += !request.evictable() && (entry < 0 || rows.isEvictable(entry)) ? 1 : 0;
    }
    return count;
  }

  /**
   * Merges the result of {@link #exportGroup}, preserving each entry's age. Of two entries with the
   * same identity, the later one wins.
   *
   * @param keepOwn whether an outcome of no group never replaces one that is here: it is only a
   *     copy, and a retry on this shard must get this shard's first outcome
   */
  void merge(IdempotencyCacheSnapshot others, long nowLogMillis, boolean keepOwn) {
    IdempotencyCacheSnapshot arrivals = new IdempotencyCacheSnapshot();
    for (CachedOutcome outcome : others) {
      long logMillis = nowLogMillis - Math.max(0, outcome.logMillis());
      int entry = find(outcome.key());
      boolean mayReplace = !keepOwn || !outcome.group().isEmpty();
      if (entry >= 0 && mayReplace && rows.logMillis(entry) < logMillis) {
        evict(entry);
        entry = IdempotencyEntryStore.NONE;
      }
      if (entry < 0) {
        arrivals.add(
            new CachedOutcome(
                outcome.key(),
                logMillis,
                outcome.group(),
                outcome.evictable(),
                shiftDeadline(outcome.outcome(), nowLogMillis)));
      }
    }
    if (arrivals.size() > 0) {
      rows.mergeArrivals(arrivals.rows(), index::remove, index::add);
      setHashSum(sum + sumHashTerms(arrivals.rows()));
    }
  }

  void restore(IdempotencyCacheSnapshot image) {
    restore(image.rows().copy());
  }

  private void restore(IdempotencyEntryStore savedRows) {
    rows = savedRows;
    setHashSum(sumHashTerms(rows));
    index.clear();
    for (boolean evictable : new boolean[] {false, true}) {
      IdempotencyEntryStore.Cursor cursor = rows.cursor(evictable);
      for (int number = cursor.next();
          number != IdempotencyEntryStore.NONE;
          number = cursor.next()) {
        index.add(number);
      }
    }
  }

  /** Translates an outcome's deadline to another shard's log time. */
  private static Outcome shiftDeadline(Outcome outcome, long millis) {
    return switch (outcome) {
      case ObjectsHeld hold ->
          new ObjectsHeld(hold.token(), hold.deadlineLogMillis() + millis, hold.selections());
      case Entered entry ->
          new Entered(entry.event(), entry.token(), entry.deadlineLogMillis() + millis);
      case TokenExtended extension ->
          new TokenExtended(extension.token(), extension.deadlineLogMillis() + millis);
      case OrderOpened opening ->
          new OrderOpened(
              opening.order(),
              opening.payByLogMillis() + millis,
              opening.currency(),
              opening.total());
      default -> outcome;
    };
  }

  private final class Identities implements IdempotencyEntryIndex.Requests {
    @Override
    public long identityHigh(int number) {
      return rows.chunk(number).identityHigh(IdempotencyEntrySequence.indexInChunk(number));
    }

    @Override
    public long identityLow(int number) {
      return rows.chunk(number).identityLow(IdempotencyEntrySequence.indexInChunk(number));
    }
  }
}
