package io.seatkeeper.core.state;

import java.util.Arrays;
import java.util.BitSet;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A time-ordered sequence of idempotency cache entries, appended at the end. Entries never move, so
 * the cost of growing or copying does not rise with their number.
 */
final class IdempotencyEntrySequence {
  /** The width of a position, which is unique within one sequence. */
  static final int POSITION_BITS = 25;

  private static final int CHUNK_BITS = Integer.numberOfTrailingZeros(IdempotencyEntryChunk.FULL);
  private static final int IN_CHUNK = IdempotencyEntryChunk.FULL - 1;

  /** A ring buffer, indexed by the low bits of the chunk number. */
  private @Nullable IdempotencyEntryChunk[] chunks;

  /** The removed entries of each chunk; null if it has none. */
  private @Nullable BitSet[] empty;

  private long first;
  private long end;
  private int emptied;

  IdempotencyEntrySequence() {
    this(new IdempotencyEntryChunk[1], new BitSet[1]);
  }

  private IdempotencyEntrySequence(
      @Nullable IdempotencyEntryChunk[] chunks, @Nullable BitSet[] empty) {
    this.chunks = chunks;
    this.empty = empty;
  }

  int size() {
    return (int) (end - first) - emptied;
  }

  /** The number of removed entries between the first and the last. */
  int removedCount() {
    return emptied;
  }

  /** The offset of the oldest entry. */
  long firstOffset() {
    return first;
  }

  /** The offset after the newest entry. */
  long endOffset() {
    return end;
  }

  /** The offset of the next entry; {@link #end} if there is none. */
  long nextOffset(long offset) {
    long next = offset + 1;
    while (next < end && isRemoved(next)) {
      next++;
    }
    return next;
  }

  static int position(long offset) {
    return (int) offset & ((1 << POSITION_BITS) - 1);
  }

  IdempotencyEntryChunk chunk(int position) {
    IdempotencyEntryChunk chunk = chunks[(position >>> CHUNK_BITS) & (chunks.length - 1)];
    if (chunk == null) {
      throw new IllegalArgumentException("nothing is remembered at " + position);
    }
    return chunk;
  }

  static int indexInChunk(int position) {
    return position & IN_CHUNK;
  }

  long logMillis(long offset) {
    int position = position(offset);
    return chunk(position).logMillis(indexInChunk(position));
  }

  /** An independent copy that shares all full chunks. */
  IdempotencyEntrySequence copy() {
    @Nullable IdempotencyEntryChunk[] chunkCopies = chunks.clone();
    @Nullable BitSet[] emptyCopies = empty.clone();
    for (int i = 0; i < chunks.length; i++) {
      IdempotencyEntryChunk chunk = chunks[i];
      chunkCopies[i] = chunk == null ? null : chunk.copy();
      BitSet places = empty[i];
      emptyCopies[i] = places == null ? null : (BitSet) places.clone();
    }
    IdempotencyEntrySequence copy = new IdempotencyEntrySequence(chunkCopies, emptyCopies);
    copy.first = first;
    copy.end = end;
    copy.emptied = emptied;
    return copy;
  }

  /** Reserves the next offset. The caller must add the entry to the returned chunk. */
  IdempotencyEntryChunk reserveNext(long logMillis) {
    int number = (int) (end >>> CHUNK_BITS);
    if ((end & IN_CHUNK) == 0) {
      if (number - (int) (first >>> CHUNK_BITS) >= chunks.length) {
        grow();
      }
      chunks[number & (chunks.length - 1)] = new IdempotencyEntryChunk(logMillis);
    }
    end++;
    return chunk(position(end - 1));
  }

  void remove(int position) {
    if (position == position(first)) {
      removeFirst();
      return;
    }
    int chunk = (position >>> CHUNK_BITS) & (chunks.length - 1);
    BitSet places = empty[chunk];
    if (places == null) {
      places = new BitSet(IdempotencyEntryChunk.FULL);
      empty[chunk] = places;
    }
    places.set(indexInChunk(position));
    emptied++;
  }

  /** Advances to the next entry, and releases the chunks before it. */
  private void removeFirst() {
    long next = nextOffset(first);
    emptied -= (int) (next - first) - 1;
    for (long number = first >>> CHUNK_BITS; number < next >>> CHUNK_BITS; number++) {
      int left = (int) number & (chunks.length - 1);
      chunks[left] = null;
      empty[left] = null;
    }
    first = next;
  }

  private boolean isRemoved(long offset) {
    BitSet places = empty[(int) (offset >>> CHUNK_BITS) & (chunks.length - 1)];
    return places != null && places.get(indexInChunk((int) offset));
  }

  /** Visits the positions of a group's entries. */
  void forEachOfGroup(String group, IntConsumer consumer) {
    IdempotencyEntryChunk chunk = null;
    int groupNumber = IdempotencyEntryChunk.ABSENT;
    for (long offset = first; offset < end; offset = nextOffset(offset)) {
      int position = position(offset);
      if (chunk != chunk(position)) {
        chunk = chunk(position);
        groupNumber = chunk.groupNumber(group);
      }
      if (groupNumber == IdempotencyEntryChunk.ABSENT) {
        offset |= IN_CHUNK;
      } else if (chunk.groupNumber(indexInChunk(position)) == groupNumber) {
        consumer.accept(position);
      }
    }
  }

  private void grow() {
    @Nullable IdempotencyEntryChunk[] moreChunks = Arrays.copyOf(chunks, 2 * chunks.length);
    @Nullable BitSet[] moreEmpty = Arrays.copyOf(empty, 2 * chunks.length);
    Arrays.fill(moreChunks, null);
    Arrays.fill(moreEmpty, null);
    for (long number = first >>> CHUNK_BITS; number < end >>> CHUNK_BITS; number++) {
      int from = (int) number & (chunks.length - 1);
      int to = (int) number & (moreChunks.length - 1);
      moreChunks[to] = chunks[from];
      moreEmpty[to] = empty[from];
    }
    chunks = moreChunks;
    empty = moreEmpty;
  }
}
