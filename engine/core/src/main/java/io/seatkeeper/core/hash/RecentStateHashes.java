package io.seatkeeper.core.hash;

/**
 * The state hashes after the latest commands, for checkpoints that refer to one of them. Not part
 * of the state: empty after a restore.
 */
public final class RecentStateHashes {
  /** The maximum age of a checkpoint's position, in commands. */
  public static final int CAPACITY = 1 << 16;

  /** Grows on demand up to {@link #CAPACITY}, as many engines apply only a few commands. */
  private long[] hashes = new long[1 << 8];

  private long first = Long.MAX_VALUE;
  private long last;

  public void add(long position, long hash) {
    first = Math.min(first, position);
    last = position;
    if (last - first >= hashes.length && hashes.length < CAPACITY) {
      grow();
    }
    hashes[slot(position)] = hash;
  }

  public boolean contains(long position) {
    return position >= first && position <= last && position > last - CAPACITY;
  }

  public long hashAt(long position) {
    return hashes[slot(position)];
  }

  private void grow() {
    long[] old = hashes;
    hashes = new long[2 * old.length];
    for (long position = last - old.length; position < last; position++) {
      hashes[slot(position)] = old[(int) (position & (old.length - 1))];
    }
  }

  private int slot(long position) {
    return (int) (position & (hashes.length - 1));
  }
}
