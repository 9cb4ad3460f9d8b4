package io.seatkeeper.server.restore.laterchanges;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.state.ShardPlacementView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.StoredDocument;
import io.seatkeeper.replication.placement.Cell;
import io.seatkeeper.replication.state.ClusterDocuments;
import io.seatkeeper.replication.storage.DataDirectory;
import io.seatkeeper.server.cellcalls.CellMove;
import io.seatkeeper.server.cellcalls.MovingGroup;
import java.io.IOException;
import java.time.Instant;

/**
 * Moves between cells after the restore point. The other cell is not restored, so they cannot be
 * undone.
 */
public record LaterMoves(OfflineCluster cluster, ShardView later) {
  /** The restore would lose a group that exists nowhere else. */
  public static final class ArrivedLaterException extends IOException {
    ArrivedLaterException(String group, long wallMillis) {
      super(
          "The events of %s moved into this cell after the restore point, and would be lost. Choose a time after %s."
              .formatted(group, Instant.ofEpochMilli(wallMillis)));
    }
  }

  public void carryOver() throws IOException {
    for (StoredDocument document :
        ClusterDocuments.oldestFirst(later, CellMove.KIND.prefix()).reversed()) {
      CellMove end = CellMove.parse(document);
      CellMove restoredMove = CellMove.readFrom(cluster.catalogue(), end.group());
      ShardPlacementView placement = later.placement(end.group());
      if (end.equals(restoredMove) || placement == null) {
        continue;
      }
      if (end.phase() == CellMove.Phase.COMMITTING) {
        cluster.notices.add(
            "The events of "
                + end.group()
                + " were moving to another cell, and may be on sale there. Promote this cell only"
                + " while it can reach that one.");
      }
      if (end.phase() == CellMove.Phase.DEPARTED) {
        evict(end, Cell.placementName(end.peer()), end.epoch());
      } else if (Cell.ofPlacement(placement).isPresent()) {
        evict(end, placement.shard(), placement.epoch());
      } else if (end.origin().revision()
          != (restoredMove == null ? 0 : restoredMove.origin().revision())) {
        throw new ArrivedLaterException(end.group(), document.storedWallMillis());
      }
    }
  }

  private void evict(CellMove end, String home, long epoch) throws IOException {
    String group = end.group();
    for (String log : cluster.contents.logs().keySet()) {
      if (MovingGroup.eventsIn(cluster.shard(log), group).findAny().isPresent()) {
        cluster.apply(log, new Command.FreezeGroup(group, epoch, home));
        cluster.apply(log, new Command.ForgetGroup(group, epoch));
        cluster.notices.add(
            "The events of "
                + group
                + " have since moved to another cell, where they stay as they are.");
      }
    }
    cluster.apply(DataDirectory.MAIN, new Command.UpdatePlacement(group, home, epoch));
    cluster.apply(
        DataDirectory.MAIN, end.in(CellMove.Phase.ERASING).storeCommand(cluster.catalogue()));
  }
}
