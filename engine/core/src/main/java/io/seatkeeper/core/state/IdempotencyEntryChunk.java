package io.seatkeeper.core.state;

import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.outcome.Outcome;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.agrona.collections.Object2IntHashMap;
import org.jspecify.annotations.Nullable;

/**
 * A compact chunk of idempotency cache entries. Append-only, and immutable once full, so that
 * snapshots can share it.
 */
final class IdempotencyEntryChunk {
  /** Small enough that none of a chunk's arrays is a large object for the garbage collector. */
  static final int FULL = 1 << 13;

  private static final int KEY = 4;

  /** The number of a group without entries in this chunk. */
  static final int ABSENT = -1;

  private final long sinceLogMillis;
  private final List<Outcome> others;
  private final List<String> groups;
  private long[] keys;
  private int[] offsets;
  private PackedNumbers numbers;
  private PackedOutcomes outcomes;

  /** Looks up group numbers while appending; null once the chunk is full. */
  private @Nullable Object2IntHashMap<String> groupNumbers = new Object2IntHashMap<>(ABSENT);

  private int size;

  /** An empty chunk that stores times relative to {@code sinceLogMillis}. */
  IdempotencyEntryChunk(long sinceLogMillis) {
    this(
        sinceLogMillis,
        new long[8 * KEY],
        new int[8],
        new PackedNumbers(),
        new ArrayList<>(0),
        new ArrayList<>(1));
  }

  private IdempotencyEntryChunk(
      long sinceLogMillis,
      long[] keys,
      int[] offsets,
      PackedNumbers numbers,
      List<Outcome> others,
      List<String> groups) {
    this.sinceLogMillis = sinceLogMillis;
    this.keys = keys;
    this.offsets = offsets;
    this.numbers = numbers;
    this.others = others;
    this.groups = groups;
    this.outcomes = new PackedOutcomes(numbers, others);
  }

  boolean isFull() {
    return size == FULL;
  }

  /** This chunk when it is full; a copy of one that still grows. */
  IdempotencyEntryChunk copy() {
    if (isFull()) {
      return this;
    }
    IdempotencyEntryChunk copy =
        new IdempotencyEntryChunk(
            sinceLogMillis,
            keys.clone(),
            offsets.clone(),
            numbers.copy(),
            new ArrayList<>(others),
            new ArrayList<>(groups));
    copy.size = size;
    Object2IntHashMap<String> numbersOfCopy = new Object2IntHashMap<>(ABSENT);
    for (int number = 0; number < groups.size(); number++) {
      numbersOfCopy.put(groups.get(number), number);
    }
    copy.groupNumbers = numbersOfCopy;
    return copy;
  }

  void add(RequestKey key, long logMillis, String group, Outcome outcome) {
    beginEntry(key.identityHigh(), key.identityLow(), key.digestHigh(), key.digestLow());
    numbers.add(logMillis - sinceLogMillis);
    numbers.add(internGroup(group));
    outcomes.add(outcome, logMillis);
    finishEntry();
  }

  /** Copies an entry from another chunk without decoding it. */
  void add(IdempotencyEntryChunk other, int at) {
    int from = KEY * at;
    beginEntry(other.keys[from], other.keys[from + 1], other.keys[from + 2], other.keys[from + 3]);
    PackedNumbers.Reader reader = other.numbers.readerAt(other.offsets[at]);
    long logMillis = other.sinceLogMillis + reader.readNumber();
    numbers.add(logMillis - sinceLogMillis);
    numbers.add(internGroup(other.groups.get(reader.readInt())));
    if (other.outcomes.isPacked(reader.offset())) {
      numbers.add(other.numbers, reader.offset(), other.endOffset(at));
    } else {
      outcomes.add(other.outcomes.read(reader.offset(), logMillis), logMillis);
    }
    finishEntry();
  }

  private void beginEntry(long identityHigh, long identityLow, long digestHigh, long digestLow) {
    if (size == offsets.length) {
      keys = Arrays.copyOf(keys, 2 * keys.length);
      offsets = Arrays.copyOf(offsets, 2 * offsets.length);
    }
    int to = KEY * size;
    keys[to] = identityHigh;
    keys[to + 1] = identityLow;
    keys[to + 2] = digestHigh;
    keys[to + 3] = digestLow;
    offsets[size] = numbers.endOffset();
  }

  private void finishEntry() {
    size++;
    if (isFull()) {
      numbers = numbers.copy();
      outcomes = new PackedOutcomes(numbers, others);
      groupNumbers = null;
    }
  }

  private int internGroup(String group) {
    Object2IntHashMap<String> cache = groupNumbers;
    if (cache == null) {
      throw new IllegalStateException("the chunk is full");
    }
    int number = cache.getValue(group);
    if (number == ABSENT) {
      number = groups.size();
      groups.add(group);
      cache.put(group, number);
    }
    return number;
  }

  private int endOffset(int at) {
    return at + 1 < size ? offsets[at + 1] : numbers.endOffset();
  }

  long identityHigh(int at) {
    return keys[KEY * at];
  }

  long identityLow(int at) {
    return keys[KEY * at + 1];
  }

  boolean hasDigestOf(int at, RequestKey key) {
    return keys[KEY * at + 2] == key.digestHigh() && keys[KEY * at + 3] == key.digestLow();
  }

  long logMillis(int at) {
    return sinceLogMillis + numbers.readerAt(offsets[at]).readNumber();
  }

  String group(int at) {
    return groups.get(groupNumber(at));
  }

  /** The number that a group has in this chunk; {@link #ABSENT} when it has none. */
  int groupNumber(String group) {
    return groups.indexOf(group);
  }

  int groupNumber(int at) {
    PackedNumbers.Reader reader = numbers.readerAt(offsets[at]);
    reader.readNumber();
    return reader.readInt();
  }

  CachedOutcome get(int at, boolean evictable) {
    PackedNumbers.Reader reader = numbers.readerAt(offsets[at]);
    long logMillis = sinceLogMillis + reader.readNumber();
    String group = groups.get(reader.readInt());
    int from = KEY * at;
    return new CachedOutcome(
        new RequestKey(keys[from], keys[from + 1], keys[from + 2], keys[from + 3]),
        logMillis,
        group,
        evictable,
        outcomes.read(reader.offset(), logMillis));
  }
}
