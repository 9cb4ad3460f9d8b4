package io.seatkeeper.server.cellcalls;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.state.StoredDocument;
import java.util.List;

/** A feature's hooks for a group that leaves the cell, beyond its declared kinds of data. */
public interface MoveParticipant {
  /** Runs while the group still sells. May throw {@link MovingGroup#rejection}. */
  default void prepareMove(MovingGroup group) throws InterruptedException {}

  /**
   * Documents that depend on this cell, and are sent in place of any stored ones with their names.
   */
  default List<StoredDocument> exportDocuments(MovingGroup group, String workspace) {
    return List.of();
  }

  /** Documents to store here, before the group is erased. */
  default List<StoredDocument> documentsLeftBehind(MovingGroup group, CellMove move) {
    return List.of();
  }

  /** Describes the work that removing this cell would lose, although its groups have left. */
  default List<String> unfinishedWork() {
    return List.of();
  }

  /** A document that has not been stored yet. */
  static StoredDocument newDocument(String workspace, String name, byte[] content) {
    return new StoredDocument(workspace, name, 0, 0, Bytes.copyOf(content));
  }
}
