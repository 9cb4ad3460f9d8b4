package io.seatkeeper.replication.cell;

import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.coordination.ShardSetup;
import io.seatkeeper.replication.peer.PeerMethod;
import io.seatkeeper.replication.peer.PeerReader;
import io.seatkeeper.replication.peer.PeerRejectedException;
import io.seatkeeper.replication.peer.PeerService;
import io.seatkeeper.replication.peer.PeerWriter;
import io.seatkeeper.replication.placement.Cell;
import io.seatkeeper.replication.state.ClusterDocuments;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Takes the operator's commands that move events out of this cell. */
public final class CellOperations {
  private static final String RETIRING = "log/retiring";
  private static final String IS_RETIRED = "is-retired";
  private static final String IS_MOVING_TO = "is-moving-to";

  private final ShardRouter router;
  private final CellChannels channels;
  private final ClusterDocuments documents;
  private volatile @Nullable Moves moves;

  /** The layer that knows a group's data. */
  public interface Moves {
    /**
     * Returns an empty string once the group is in the cell, or the name of the cell to ask
     * instead.
     */
    String move(String group, String cell) throws InterruptedException;

    /** The reasons why this cell cannot be removed yet, in sentences for the operator. */
    List<String> retirementBlockers();
  }

  CellOperations(ShardRouter router, CellChannels channels, PeerService service) {
    this.router = router;
    this.channels = channels;
    this.documents = new ClusterDocuments(router.catalogue());
    service.registerBlocking(
        PeerMethod.MOVE_TO_CELL,
        message -> {
          PeerReader request = new PeerReader(message);
          return new PeerWriter().text(move(request.text(), request.text())).toBytes();
        });
    service.registerBlocking(
        PeerMethod.RETIRE_CELL,
        message -> new PeerWriter().text(retire(new PeerReader(message).bool())).toBytes());
    channels.register(
        IS_RETIRED,
        _ ->
            new PeerWriter()
                .bool(isRetiring() && requireMoves().retirementBlockers().isEmpty())
                .toBytes());
    channels.register(
        IS_MOVING_TO,
        message -> new PeerWriter().bool(isMovingTo(new PeerReader(message).text())).toBytes());
  }

  public void setMoves(Moves ofData) {
    moves = ofData;
  }

  /** See {@link Moves#move}. */
  public String move(String group, String cell) throws InterruptedException {
    return requireMoves().move(group, cell);
  }

  private Moves requireMoves() {
    Moves current = moves;
    if (current == null) {
      throw new PeerRejectedException("The node is starting. Try again in a second.");
    }
    return current;
  }

  /** Whether this cell gives its events away, and takes no new ones. */
  public boolean isRetiring() {
    return documents.read(RETIRING).containsValue("true");
  }

  boolean isRetired(Cell other) throws InterruptedException {
    return ask(other, IS_RETIRED, "");
  }

  /** Whether a group is on its way to a cell, and so may be on sale there. */
  boolean isDestination(Cell cell) throws InterruptedException {
    for (Cell other : router.cells().without(cell).others()) {
      if (other.active() && ask(other, IS_MOVING_TO, cell.placementName())) {
        return true;
      }
    }
    return isMovingTo(cell.placementName());
  }

  private boolean isMovingTo(String shard) {
    return router.catalogue().read(view -> view.indexes().movingPlacements()).stream()
        .anyMatch(placement -> shard.equals(placement.movingTo()));
  }

  private boolean ask(Cell cell, String call, String subject) throws InterruptedException {
    byte[] response = channels.call(cell, call, new PeerWriter().text(subject).toBytes());
    return response != null && new PeerReader(response).bool();
  }

  private String retire(boolean retiring) {
    if (router.cells().isPrimary()) {
      throw new PeerRejectedException("The primary cell cannot be retired.");
    }
    ShardSetup.requireMinimumVersion(router.catalogue());
    documents.store(RETIRING, Boolean.toString(retiring));
    if (!retiring) {
      return "The cell takes events again.";
    }
    List<String> blockers = requireMoves().retirementBlockers();
    return blockers.isEmpty()
        ? "The cell has no events. Once all readers of the change feed have caught up, remove it"
            + " with 'admin cells --remove', and stop its nodes."
        : String.join("\n", blockers) + "\nRepeat this command to see the progress.";
  }
}
