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
  public static final int DRIVEN_OUT_AT_ONCE = 16;

  /**
   * Only this many of the newest evictable outcomes are considered for a group's export. Older ones
   * are unlikely to be retried, and a long sale has too many to send.
   */
  private static final int TOLD_ELSEWHERE = 500_000;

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
  public int firmSize() {
    return rows.firmSize();
  }

  /** The entry number for a request's identity, or -1. */
  public int find(RequestKey key) {
    return index.find(key.identityHigh(), key.identityLow());
  }

  /** Whether the request with a number had the same method, path and body. */
  public boolean hasDigestOf(int number, RequestKey key) {
    return rows.chunk(number).hasDigestOf(IdempotencyEntrySequence.in(number), key);
  }

  /** The outcome for an entry number from {@link #find}. */
  public Outcome outcome(int number) {
    return rows.get(number).outcome();
  }

  /** Evicts outcomes until one more fits, but at most {@link #DRIVEN_OUT_AT_ONCE}. */
  public void makeRoom(int capacity) {
    int left = DRIVEN_OUT_AT_ONCE;
    while (left > 0 && size() >= capacity && rows.lightSize() > 0) {
      forget(rows.walk(true).next());
      left--;
    }
  }

  /** Caches an outcome; its key must be new. */
  public void remember(CachedOutcome request) {
    index.add(rows.add(request));
    changeSum(sum + StateHashTerms.request(request));
  }

  /** Evicts the outcomes cached at or before a log time. */
  public void forgetUntil(long lastLogMillis) {
    forgetUntil(false, lastLogMillis);
    forgetUntil(true, lastLogMillis);
  }

  private void forgetUntil(boolean light, long lastLogMillis) {
    int oldest = rows.walk(light).next();
    while (oldest != IdempotencyEntryStore.NONE && rows.logMillis(oldest) <= lastLogMillis) {
      forget(oldest);
      oldest = rows.walk(light).next();
    }
  }

  private void forget(int number) {
    changeSum(sum - StateHashTerms.request(rows.get(number)));
    index.remove(number);
    rows.remove(number);
  }

  private void changeSum(long newSum) {
    hash.replace(sum, newSum);
    sum = newSum;
  }

  long terms() {
    return terms(rows);
  }

  private static long terms(IdempotencyEntryStore rows) {
    long terms = 0;
    for (CachedOutcome request : new IdempotencyCacheSnapshot(rows)) {
      terms += StateHashTerms.request(request);
    }
    return terms;
  }

  /** A cheap copy that shares the immutable chunks. */
  IdempotencyCacheSnapshot image() {
    return new IdempotencyCacheSnapshot(rows.copy());
  }

  /**
   * Exports the outcomes of a group, and those without a group.
   *
   * @param sinceLogMillis the time to which all exported times are relative
   */
  IdempotencyCacheSnapshot about(String group, long sinceLogMillis) {
    IdempotencyCacheSnapshot about = new IdempotencyCacheSnapshot();
    addAbout(group, sinceLogMillis, false, about);
    addAbout(group, sinceLogMillis, true, about);
    return about;
  }

  private void addAbout(
      String group, long sinceLogMillis, boolean light, IdempotencyCacheSnapshot about) {
    int untold = light ? rows.lightSize() - TOLD_ELSEWHERE : 0;
    IdempotencyEntryStore.Walk walk = rows.walk(light);
    for (int number = walk.next(); number != IdempotencyEntryStore.NONE; number = walk.next()) {
      String other = rows.group(number);
      if (untold-- <= 0 && (other.isEmpty() || other.equals(group))) {
        CachedOutcome request = rows.get(number);
        about.add(
            new CachedOutcome(
                request.key(),
                sinceLogMillis - request.logMillis(),
                other,
                light,
                postponed(request.outcome(), -sinceLogMillis)));
      }
    }
  }

  void forgetGroup(String group) {
    if (group.isEmpty()) {
      return;
    }
    IntArrayList leaving = new IntArrayList();
    rows.each(group, leaving::addInt);
    if (leaving.size() + rows.emptied() <= rows.size() - leaving.size()) {
      leaving.forEachInt(this::forget);
    } else {
      keepAllBut(group);
    }
  }

  /** Rebuilds the cache without a group, which is cheaper when most entries leave. */
  private void keepAllBut(String group) {
    IdempotencyEntryStore staying = new IdempotencyEntryStore();
    for (boolean light : new boolean[] {false, true}) {
      IdempotencyEntryStore.Walk walk = rows.walk(light);
      for (int number = walk.next(); number != IdempotencyEntryStore.NONE; number = walk.next()) {
        if (!rows.group(number).equals(group)) {
          staying.add(rows, number);
        }
      }
    }
    restore(staying);
  }

  /** The number of pinned entries that merging an export would add. */
  public int firmAmong(IdempotencyCacheSnapshot others) {
    int more = 0;
    for (CachedOutcome request : others) {
      int known = request.light() ? IdempotencyEntryStore.NONE : find(request.key());
      more += !request.light() && (known < 0 || rows.isLight(known)) ? 1 : 0;
    }
    return more;
  }

  /**
   * Merges the result of {@link #about}, preserving each entry's age. Of two entries with the same
   * identity, the later one wins.
   *
   * @param keepOwn whether an outcome of no group never replaces one that is here: it is only a
   *     copy, and a retry on this shard must get this shard's first outcome
   */
  void merge(IdempotencyCacheSnapshot others, long nowLogMillis, boolean keepOwn) {
    IdempotencyCacheSnapshot arriving = new IdempotencyCacheSnapshot();
    for (CachedOutcome told : others) {
      long logMillis = nowLogMillis - Math.max(0, told.logMillis());
      int known = find(told.key());
      boolean mayReplace = !keepOwn || !told.group().isEmpty();
      if (known >= 0 && mayReplace && rows.logMillis(known) < logMillis) {
        forget(known);
        known = IdempotencyEntryStore.NONE;
      }
      if (known < 0) {
        arriving.add(
            new CachedOutcome(
                told.key(),
                logMillis,
                told.group(),
                told.light(),
                postponed(told.outcome(), nowLogMillis)));
      }
    }
    if (arriving.size() > 0) {
      rows.arrive(arriving.rows(), index::remove, index::add);
      changeSum(sum + terms(arriving.rows()));
    }
  }

  void restore(IdempotencyCacheSnapshot image) {
    restore(image.rows().copy());
  }

  private void restore(IdempotencyEntryStore restored) {
    rows = restored;
    changeSum(terms(rows));
    index.clear();
    for (boolean light : new boolean[] {false, true}) {
      IdempotencyEntryStore.Walk walk = rows.walk(light);
      for (int number = walk.next(); number != IdempotencyEntryStore.NONE; number = walk.next()) {
        index.add(number);
      }
    }
  }

  /** Translates an outcome's deadline to another shard's log time. */
  private static Outcome postponed(Outcome outcome, long millis) {
    return switch (outcome) {
      case ObjectsHeld held ->
          new ObjectsHeld(held.token(), held.deadlineLogMillis() + millis, held.selections());
      case Entered entered ->
          new Entered(entered.event(), entered.token(), entered.deadlineLogMillis() + millis);
      case TokenExtended extended ->
          new TokenExtended(extended.token(), extended.deadlineLogMillis() + millis);
      case OrderOpened opened ->
          new OrderOpened(
              opened.order(), opened.payByLogMillis() + millis, opened.currency(), opened.total());
      default -> outcome;
    };
  }

  private final class Identities implements IdempotencyEntryIndex.Requests {
    @Override
    public long identityHigh(int number) {
      return rows.chunk(number).identityHigh(IdempotencyEntrySequence.in(number));
    }

    @Override
    public long identityLow(int number) {
      return rows.chunk(number).identityLow(IdempotencyEntrySequence.in(number));
    }
  }
}
