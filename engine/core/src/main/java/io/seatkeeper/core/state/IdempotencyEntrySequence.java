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
  /** The bits of a position, which tell it from all others of one row. */
  static final int POSITION_BITS = 25;

  private static final int CHUNK_BITS = Integer.numberOfTrailingZeros(IdempotencyEntryChunk.FULL);
  private static final int IN_CHUNK = IdempotencyEntryChunk.FULL - 1;

  /** A ring: the chunk with a number is at the number's last bits. */
  private @Nullable IdempotencyEntryChunk[] chunks;

  /** Which places of each chunk are empty; null where none is. */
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

  /** Places between the first request and the last that have none any more. */
  int emptied() {
    return emptied;
  }

  /** The place of the oldest request. */
  long first() {
    return first;
  }

  /** The place behind the newest request. */
  long end() {
    return end;
  }

  /** The place of the next request behind one; {@link #end} when there is none. */
  long after(long place) {
    long next = place + 1;
    while (next < end && isEmpty(next)) {
      next++;
    }
    return next;
  }

  static int position(long place) {
    return (int) place & ((1 << POSITION_BITS) - 1);
  }

  /** The chunk that a position is in. */
  IdempotencyEntryChunk chunk(int position) {
    IdempotencyEntryChunk chunk = chunks[(position >>> CHUNK_BITS) & (chunks.length - 1)];
    if (chunk == null) {
      throw new IllegalArgumentException("nothing is remembered at " + position);
    }
    return chunk;
  }

  /** The place of a position in its chunk. */
  static int in(int position) {
    return position & IN_CHUNK;
  }

  /** When the request at a place was remembered. */
  long logMillis(long place) {
    int position = position(place);
    return chunk(position).logMillis(in(position));
  }

  /** A row that this one's changes do not touch; it shares all full chunks. */
  IdempotencyEntrySequence copy() {
    @Nullable IdempotencyEntryChunk[] chunkCopies = chunks.clone();
    @Nullable BitSet[] emptyCopies = empty.clone();
    for (int at = 0; at < chunks.length; at++) {
      IdempotencyEntryChunk chunk = chunks[at];
      chunkCopies[at] = chunk == null ? null : chunk.copy();
      BitSet places = empty[at];
      emptyCopies[at] = places == null ? null : (BitSet) places.clone();
    }
    IdempotencyEntrySequence copy = new IdempotencyEntrySequence(chunkCopies, emptyCopies);
    copy.first = first;
    copy.end = end;
    copy.emptied = emptied;
    return copy;
  }

  /** Makes a place for the next request, which must be added to the chunk that this gives. */
  IdempotencyEntryChunk next(long logMillis) {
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

  /** Empties a position. */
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
    places.set(in(position));
    emptied++;
  }

  /** Lets the row begin at the next request, and gives back the chunks before it. */
  private void removeFirst() {
    long next = after(first);
    emptied -= (int) (next - first) - 1;
    for (long number = first >>> CHUNK_BITS; number < next >>> CHUNK_BITS; number++) {
      int left = (int) number & (chunks.length - 1);
      chunks[left] = null;
      empty[left] = null;
    }
    first = next;
  }

  private boolean isEmpty(long place) {
    BitSet places = empty[(int) (place >>> CHUNK_BITS) & (chunks.length - 1)];
    return places != null && places.get(in((int) place));
  }

  /** Gives the positions of all requests about a group. */
  void each(String group, IntConsumer consumer) {
    IdempotencyEntryChunk chunk = null;
    int wanted = IdempotencyEntryChunk.ABSENT;
    for (long place = first; place < end; place = after(place)) {
      int position = position(place);
      if (chunk != chunk(position)) {
        chunk = chunk(position);
        wanted = chunk.groupNumber(group);
      }
      if (wanted == IdempotencyEntryChunk.ABSENT) {
        place |= IN_CHUNK;
      } else if (chunk.groupNumber(in(position)) == wanted) {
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
