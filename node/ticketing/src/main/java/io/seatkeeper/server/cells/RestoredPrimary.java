package io.seatkeeper.server.cells;

import io.avaje.jsonb.Json;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.state.ShardPlacementView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardException;
import io.seatkeeper.replication.cell.CellAttachment;
import io.seatkeeper.replication.peer.PeerRejectedException;
import io.seatkeeper.replication.placement.Cell;
import io.seatkeeper.server.cellcalls.CellCall;
import io.seatkeeper.server.cellcalls.CellCall.Empty;
import io.seatkeeper.server.cellcalls.Cells;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.restore.records.Restores;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.placement.EventHomes;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Keeps a restored primary cell from reusing the keys and chart versions that it has forgotten. */
final class RestoredPrimary implements CellAttachment.Steps, CommandDispatcher.BeforeCommand {
  private final Cells cells;
  private final Restores restores;
  private final EventHomes homes;
  private final GlobalDataReplicator replicator;
  private final CellCall<Empty, Groups> groups;

  @Json
  record Groups(List<String> names) {}

  RestoredPrimary(
      Cells cells,
      Shard catalogue,
      Restores restores,
      EventHomes homes,
      GlobalDataReplicator replicator) {
    this.cells = cells;
    this.restores = restores;
    this.homes = homes;
    this.replicator = replicator;
    this.groups =
        cells.define(
            "groups",
            Empty.class,
            Groups.class,
            _ ->
                new Groups(
                    catalogue.read(ShardView::placements).stream()
                        .filter(placement -> Cell.ofPlacement(placement).isEmpty())
                        .map(ShardPlacementView::group)
                        .toList()));
  }

  @Override
  public @Nullable Rejected intercept(Shard shard, Command command) {
    if ((command instanceof Command.PlaceGroup || command instanceof Command.StoreChartChunk)
        && cells.directory().isDivided()
        && !cells.registry().channels().isAttached()) {
      throw Problem.of(
              ProblemCode.UNAVAILABLE,
              "This cell was restored. Run 'admin cells --attach' before you add events or charts.")
          .toException();
    }
    return null;
  }

  @Override
  public void requirePromoted() {
    if (restores.isQuarantined()) {
      throw new PeerRejectedException("The cell is in quarantine. Run 'admin promote' first.");
    }
  }

  @Override
  public void recoverFrom(Cell other) throws InterruptedException {
    try {
      for (String group : groups.on(other, new Empty()).names) {
        if (homes.findStored(group) == null) {
          cells.registry().place(group, other);
        }
      }
      replicator.recoverFrom(other);
    } catch (ProblemException | ShardException e) {
      throw new PeerRejectedException(
          Problems.of(e).detail()
              + " If the cell "
              + other.name()
              + " was restored too, attach it first.");
    }
  }
}
