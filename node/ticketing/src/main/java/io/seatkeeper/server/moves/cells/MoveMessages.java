package io.seatkeeper.server.moves.cells;

import io.avaje.jsonb.Json;
import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.server.cellcalls.Binary;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The messages from a move's source to its destination. */
final class MoveMessages {
  private MoveMessages() {}

  @Json
  record MoveId(String group, long epoch) {}

  /**
   * Starts a move.
   *
   * @param placedEpoch the epoch at which the group became active at the source
   * @param version the source's feature version
   */
  @Json
  record Offer(
      MoveId id,
      int source,
      long placedEpoch,
      int version,
      List<Long> incarnations,
      boolean pinned) {}

  /**
   * Changes to the destination's copy.
   *
   * @param number counted from 1
   * @param feedCursor the end of the source's change feed, in the last batch only
   */
  @Json
  record Batch(
      MoveId id,
      int number,
      List<Integer> events,
      List<Chart> charts,
      List<Item> documents,
      List<Item> records,
      @Nullable String feedCursor) {}

  @Json
  record Chart(String workspace, String key, int version) {}

  /**
   * A document or a personal record.
   *
   * @param kind empty for a document
   * @param wallMillis a document's last change, or a record's expiry
   * @param content empty to remove it
   */
  @Json
  record Item(String workspace, String kind, String name, long wallMillis, Binary content) {
    Bytes bytes() {
      return Bytes.copyOf(content.toBytes());
    }
  }

  /** A piece of the group's state on its shard. The last one activates the group. */
  @Json
  record Chunk(MoveId id, long upload, int number, int count, Binary content) {}

  /**
   * @param arrived if false, the destination will never activate the group in this move
   */
  @Json
  record Verdict(boolean arrived) {}
}
