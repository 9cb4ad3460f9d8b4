package io.seatkeeper.core.state;

import io.seatkeeper.core.hash.StateHash;
import java.util.Arrays;

/**
 * An extendible hash table that finds idempotency cache entries by request identity. Buckets are
 * split one at a time as they fill, so that no command waits for the whole table to grow.
 */
final class IdempotencyEntryIndex {
  private static final int NUMBER = (1 << IdempotencyEntryStore.NUMBER_BITS) - 1;
  private static final int FREE = 0;
  private static final int MIN_SLOTS = 16;
  private static final int MAX_SLOTS = 1024;

  /** The maximum depth; a bucket at this depth grows instead of splitting. */
  private static final int MAX_BITS = 24;

  private final Requests requests;
  private Bucket[] buckets = {new Bucket(0, MIN_SLOTS)};

  /** The global depth: the number of leading hash bits that index {@code buckets}. */
  private int bits;

  interface Requests {
    long identityHigh(int number);

    long identityLow(int number);
  }

  /**
   * The entries with a common hash prefix, in open addressing. Each slot has an entry number and a
   * non-zero five-bit tag.
   */
  private static final class Bucket {
    private final int bits;
    private int[] slots;
    private int used;

    private Bucket(int bits, int slots) {
      this.bits = bits;
      this.slots = new int[slots];
    }

    private void insert(long hash, int number) {
      int mask = slots.length - 1;
      int at = (int) hash & mask;
      while (slots[at] != FREE) {
        at = (at + 1) & mask;
      }
      slots[at] = hashTag(hash) | number;
      used++;
    }
  }

  IdempotencyEntryIndex(Requests requests) {
    this.requests = requests;
  }

  /** The number of the request with an identity, or -1. */
  int find(long identityHigh, long identityLow) {
    long hash = hash(identityHigh, identityLow);
    int[] slots = bucket(hash).slots;
    int mask = slots.length - 1;
    for (int i = (int) hash & mask; slots[i] != FREE; i = (i + 1) & mask) {
      int number = slots[i] & NUMBER;
      if ((slots[i] & ~NUMBER) == hashTag(hash)
          && requests.identityLow(number) == identityLow
          && requests.identityHigh(number) == identityHigh) {
        return number;
      }
    }
    return -1;
  }

  /** Adds an entry that is not indexed yet. */
  void add(int number) {
    long hash = hash(number);
    Bucket bucket = bucket(hash);
    while (4 * bucket.used >= 3 * bucket.slots.length) {
      if (bucket.slots.length < MAX_SLOTS || bucket.bits == MAX_BITS) {
        grow(bucket);
      } else {
        split(bucket, hash);
        bucket = bucket(hash);
      }
    }
    bucket.insert(hash, number);
  }

  /** Removes an entry and closes the gap, so that probe sequences stay unbroken. */
  void remove(int number) {
    long hash = hash(number);
    Bucket bucket = bucket(hash);
    int[] slots = bucket.slots;
    int mask = slots.length - 1;
    int gap = (int) hash & mask;
    while ((slots[gap] & NUMBER) != number || slots[gap] == FREE) {
      gap = (gap + 1) & mask;
    }
    for (int i = (gap + 1) & mask; slots[i] != FREE; i = (i + 1) & mask) {
      int home = (int) hash(slots[i] & NUMBER) & mask;
      if (((i - home) & mask) >= ((i - gap) & mask)) {
        slots[gap] = slots[i];
        gap = i;
      }
    }
    slots[gap] = FREE;
    bucket.used--;
  }

  void clear() {
    bits = 0;
    buckets = new Bucket[] {new Bucket(0, MIN_SLOTS)};
  }

  private Bucket bucket(long hash) {
    return buckets[bits == 0 ? 0 : (int) (hash >>> (Long.SIZE - bits))];
  }

  private void grow(Bucket bucket) {
    int[] before = bucket.slots;
    bucket.slots = new int[2 * before.length];
    bucket.used = 0;
    for (int slot : before) {
      if (slot != FREE) {
        bucket.insert(hash(slot & NUMBER), slot & NUMBER);
      }
    }
  }

  /** Splits a bucket on one more hash bit. */
  private void split(Bucket bucket, long hashInIt) {
    if (bucket.bits == bits) {
      Bucket[] newBuckets = new Bucket[2 * buckets.length];
      for (int i = 0; i < newBuckets.length; i++) {
        newBuckets[i] = buckets[i / 2];
      }
      buckets = newBuckets;
      bits++;
    }
    Bucket zero = new Bucket(bucket.bits + 1, MAX_SLOTS);
    Bucket one = new Bucket(bucket.bits + 1, MAX_SLOTS);
    for (int slot : bucket.slots) {
      if (slot != FREE) {
        long hash = hash(slot & NUMBER);
        boolean set = (hash << bucket.bits) < 0;
        (set ? one : zero).insert(hash, slot & NUMBER);
      }
    }
    int half = 1 << (bits - bucket.bits - 1);
    int from = (int) (hashInIt >>> (Long.SIZE - bits)) & -(2 * half);
    Arrays.fill(buckets, from, from + half, zero);
    Arrays.fill(buckets, from + half, from + 2 * half, one);
  }

  private long hash(int number) {
    return hash(requests.identityHigh(number), requests.identityLow(number));
  }

  /** Identities should be hashes already; mixing guards against sequential ones. */
  private static long hash(long identityHigh, long identityLow) {
    return StateHash.mix(StateHash.fold(identityHigh, identityLow));
  }

  /** Five bits of a hash, never all clear, above the number's. */
  private static int hashTag(long hash) {
    return (1 + ((int) (hash >>> 16) & 0xFFFF) % 31) << IdempotencyEntryStore.NUMBER_BITS;
  }
}
