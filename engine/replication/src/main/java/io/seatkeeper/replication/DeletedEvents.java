package io.seatkeeper.replication;

import io.seatkeeper.core.state.ShardView;
import java.util.List;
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
  List<Name> findByKey(String key);

  /** The events of a workspace, the latest first. */
  List<Name> inWorkspace(String workspace);

  /** Null if nothing is stored for the event. */
  @Nullable Name findByNumber(int number);

  /** The number of parts across which the event's orders are stored, by reference. */
  int partCount(Name event);

  /** Reads one part, as an immutable shard that contains nothing else. */
  ShardView readPart(Name event, int part);
}
