package io.seatkeeper.core.state;

import io.seatkeeper.core.hash.StateHash;
import java.util.Arrays;
import org.agrona.collections.IntArrayList;
import org.agrona.collections.Object2IntHashMap;

/**
 * Reference-counted names: an event's orders, counted by their bookings, and its buyers, counted by
 * their tickets.
 *
 * <p>Each name has a number while its count is above zero. The empty name always has the number 0
 * and is never counted. Numbers are table indexes, not state: the hash covers names and counts.
 */
final class RefCountedNames {
  static final int NONE = 0;

  private static final int ABSENT = -1;

  private final StateHash hash;
  private final long salt;
  private final String invariant;
  private final Object2IntHashMap<String> numbers = new Object2IntHashMap<>(ABSENT);
  private final IntArrayList freeNumbers = new IntArrayList();
  private String[] names = new String[8];
  private long[] nameHashes = new long[8];
  private int[] counts = new int[8];
  private int end = 1;

  /**
   * Creates an empty table.
   *
   * @param salt sets these names' terms apart from all others in the state hash
   * @param invariant the name of the invariant that breaks when a count would fall below zero
   */
  RefCountedNames(StateHash hash, long salt, String invariant) {
    this.hash = hash;
    this.salt = salt;
    this.invariant = invariant;
    Arrays.fill(names, "");
    nameHashes[NONE] = StateHash.of("");
  }

  /** Counts {@code delta} for a name and returns its number. */
  int add(String name, int delta) {
    if (name.isEmpty()) {
      return NONE;
    }
    int number = numbers.getValue(name);
    if (number == ABSENT) {
      number = freeNumbers.isEmpty() ? end++ : freeNumbers.removeAt(freeNumbers.size() - 1);
      ensureCapacity(number);
      names[number] = name;
      nameHashes[number] = StateHash.of(name);
      numbers.put(name, number);
    }
    setCount(number, Math.addExact(counts[number], delta));
    return number;
  }

  /** Decrements the count of a name; at zero its number is freed. */
  void remove(int number, int delta) {
    if (number == NONE) {
      return;
    }
    if (number >= end || counts[number] < delta) {
      throw new InvariantBrokenException(invariant);
    }
    setCount(number, counts[number] - delta);
    if (counts[number] == 0) {
      numbers.removeKey(names[number]);
      names[number] = "";
      // As a restored replica has it: it may still be asked for where a count was wrong.
      nameHashes[number] = nameHashes[NONE];
      freeNumbers.addInt(number);
    }
  }

  void remove(String name, int delta) {
    if (!name.isEmpty()) {
      int number = numbers.getValue(name);
      if (number == ABSENT) {
        throw new InvariantBrokenException(invariant);
      }
      remove(number, delta);
    }
  }

  /** The number of a name; -1 when nothing counts for it. */
  int numberOf(String name) {
    return name.isEmpty() ? NONE : numbers.getValue(name);
  }

  /** The name with a number; empty for a number that was never given. */
  String name(int number) {
    return number >= 0 && number < end ? names[number] : "";
  }

  /** The hash of the name with a number; 0 for a number that was never given. */
  long nameHash(int number) {
    return number >= 0 && number < end ? nameHashes[number] : 0;
  }

  int count(String name) {
    int number = numberOf(name);
    return number <= NONE ? 0 : counts[number];
  }

  /** All names by number; those without a count are empty. */
  String[] copyNames() {
    return Arrays.copyOf(names, end);
  }

  /** All counts by number. */
  int[] copyCounts() {
    return Arrays.copyOf(counts, end);
  }

  /** Restores the results of {@link #copyNames()} and {@link #copyCounts()}. */
  void restore(String[] restoredNames, int[] restoredCounts) {
    for (int number = 1; number < restoredNames.length; number++) {
      ensureCapacity(number);
      names[number] = restoredNames[number];
      nameHashes[number] = StateHash.of(restoredNames[number]);
      if (restoredNames[number].isEmpty()) {
        freeNumbers.addInt(number);
      } else {
        numbers.put(restoredNames[number], number);
        setCount(number, restoredCounts[number]);
      }
    }
    end = Math.max(1, restoredNames.length);
  }

  /** Whether these are exactly the counts there are. */
  boolean hasSameCounts(Object2IntHashMap<String> expected) {
    boolean same = numbers.size() == expected.size();
    for (int number = 1; number < end; number++) {
      same &= names[number].isEmpty() || counts[number] == expected.getValue(names[number]);
    }
    return same;
  }

  long sumHashTerms() {
    long sum = 0;
    for (int number = 1; number < end; number++) {
      sum += EventHashTerms.countedName(salt, StateHash.of(names[number]), counts[number]);
    }
    return sum;
  }

  private void setCount(int number, int count) {
    long nameHash = nameHashes[number];
    hash.replace(
        EventHashTerms.countedName(salt, nameHash, counts[number]),
        EventHashTerms.countedName(salt, nameHash, count));
    counts[number] = count;
  }

  private void ensureCapacity(int number) {
    if (number >= names.length) {
      int before = names.length;
      int length = Math.max(before * 2, number + 1);
      names = Arrays.copyOf(names, length);
      Arrays.fill(names, before, length, "");
      nameHashes = Arrays.copyOf(nameHashes, length);
      counts = Arrays.copyOf(counts, length);
    }
  }
}
