package io.seatkeeper.replication;

import io.seatkeeper.core.state.ShardView;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads what deleted events have left behind: themselves with their orders, as they were in their
 * last moment. It travels with the audit trails, to nodes that join and into backups.
 *
 * <p>Reads files: not for event loops. Sees at least everything applied before the call.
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
