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
   * An event that is gone.
   *
   * @param number the event's, of which there is never another
   */
  record Name(String workspace, String key, int number) {}

  /** The events that had a key, the latest first. */
  List<Name> named(String key);

  /** The events of a workspace, the latest first. */
  List<Name> of(String workspace);

  /** The event that had a number; null when nothing was kept of it. */
  @Nullable Name numbered(int number);

  /** In how many parts an event was kept, each with some of its orders, by reference. */
  int parts(Name event);

  /** A part, as a shard that has nothing else; nobody changes it any more. */
  ShardView read(Name event, int part);
}
