package io.seatkeeper.replication.cell;

import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.version.VersionedFeature;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.peer.PeerMethod;
import io.seatkeeper.replication.peer.PeerReader;
import io.seatkeeper.replication.peer.PeerRefusedException;
import io.seatkeeper.replication.peer.PeerService;
import io.seatkeeper.replication.peer.PeerWriter;
import io.seatkeeper.replication.placement.Cell;
import io.seatkeeper.replication.state.ClusterDocuments;
import org.jspecify.annotations.Nullable;

/** Takes the operator's commands that move events out of this cell. */
public final class CellOperations {
  private static final String RETIRING = "log/retiring";
  private static final String IS_RETIRING = "is-retiring";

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

    String describeRetirement();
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
    channels.register(IS_RETIRING, _ -> new PeerWriter().bool(isRetiring()).toBytes());
  }

  public void setMoves(Moves ofData) {
    moves = ofData;
  }

  /** See {@link Moves#move}. */
  public String move(String group, String cell) throws InterruptedException {
    return requireMoves().move(group, cell);
  }

  private Moves requireMoves() {
    Moves known = moves;
    if (known == null) {
      throw new PeerRefusedException("The node is starting. Try again in a second.");
    }
    return known;
  }

  /** Whether this cell gives its events away, and takes no new ones. */
  public boolean isRetiring() {
    return documents.read(RETIRING).containsValue("true");
  }

  boolean isRetiring(Cell other) throws InterruptedException {
    byte[] response = channels.call(other, IS_RETIRING, new byte[0]);
    return response != null && new PeerReader(response).bool();
  }

  private String retire(boolean retiring) {
    if (router.cells().isPrimary()) {
      throw new PeerRefusedException("The primary cell cannot be retired.");
    }
    if (!VersionedFeature.CELL_MOVES.isEnabledAt(
        router.catalogue().read(ShardView::behaviourVersion))) {
      throw new PeerRefusedException(
          "Retiring a cell requires feature version "
              + VersionedFeature.CELL_MOVES.sinceVersion()
              + ".");
    }
    documents.store(RETIRING, Boolean.toString(retiring));
    return retiring ? requireMoves().describeRetirement() : "The cell takes events again.";
  }
}
