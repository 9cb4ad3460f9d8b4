package io.seatkeeper.replication;

import io.seatkeeper.core.snapshot.SnapshotCodec;
import io.seatkeeper.core.state.ShardView;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Iterator;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads the final state of deleted events and their orders. This data is copied with the audit
 * logs, to joining nodes and into backups.
 *
 * <p>Reads files, so do not call it on an event loop. Sees at least everything applied before the
 * call.
 */
public interface DeletedEvents {
  /**
   * Identifies a deleted event.
   *
   * @param number never reused
   */
  record Name(String workspace, String key, int number) {}

  /** The events that had a key, the latest first. */
  default List<Name> findByKey(String key) {
    return matching(name -> name.key().equals(key));
  }

  /** The events of a workspace, the latest first. */
  default List<Name> inWorkspace(String workspace) {
    return matching(name -> name.workspace().equals(workspace));
  }

  /** The events that meet a condition, the latest first. */
  List<Name> matching(Predicate<Name> filter);

  /** Null if nothing is stored for the event. */
  @Nullable Name findByNumber(int number);

  /** The number of parts across which the event's orders are stored, by reference. */
  int partCount(Name event);

  /** Reads one part, as an immutable shard that contains nothing else. */
  default ShardView readPart(Name event, int part) {
    Iterator<byte[]> frames = readFrames(event, part).iterator();
    try {
      return SnapshotCodec.restore(() -> frames.hasNext() ? frames.next() : null).view();
    } catch (IOException e) {
      throw new UncheckedIOException("the deleted event " + event.key() + " cannot be decoded", e);
    }
  }

  /** Reads one part in the snapshot format. */
  List<byte[]> readFrames(Name event, int part);
}
