package io.seatkeeper.core.log;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The keys of a table's most recent changes, from which derived data is updated incrementally. It
 * is not part of the replicated state: no outcome, hash or snapshot depends on it.
 */
public final class ChangeJournal<K> {
  /** Several seconds of the fastest sale. */
  public static final int CAPACITY = 1 << 16;

  private final Object origin = new Object();
  private final ArrayDeque<K> keys = new ArrayDeque<>();
  private long sequence;

  /**
   * A position in one journal.
   *
   * @param origin identifies the journal; a state loaded from a snapshot has a new one
   */
  public record Cursor(Object origin, long sequence) {}

  /**
   * The changes between two cursors.
   *
   * @param keys oldest first, with repetitions; null if they are no longer known, and the reader
   *     must compare the whole table
   */
  public record Changes<K>(Cursor next, @Nullable List<K> keys) {}

  /** Records that the entry with a key was added, changed or removed. */
  public void add(K key) {
    if (keys.size() == CAPACITY) {
      keys.removeFirst();
    }
    keys.addLast(key);
    sequence++;
  }

  /** The changes after a cursor; null stands for a reader that has none yet. */
  public Changes<K> changesAfter(@Nullable Cursor cursor) {
    Cursor next = new Cursor(origin, sequence);
    if (cursor == null
        || !cursor.origin.equals(origin)
        || sequence - cursor.sequence > keys.size()) {
      return new Changes<>(next, null);
    }
    int count = (int) (sequence - cursor.sequence);
    List<K> newestFirst = new ArrayList<>(count);
    for (Iterator<K> iterator = keys.descendingIterator(); newestFirst.size() < count; ) {
      newestFirst.add(iterator.next());
    }
    return new Changes<>(next, newestFirst.reversed());
  }
}
