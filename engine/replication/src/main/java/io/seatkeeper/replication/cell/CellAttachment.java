package io.seatkeeper.replication.cell;

import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.peer.PeerMethod;
import io.seatkeeper.replication.peer.PeerReader;
import io.seatkeeper.replication.peer.PeerRejectedException;
import io.seatkeeper.replication.peer.PeerService;
import io.seatkeeper.replication.peer.PeerWriter;
import io.seatkeeper.replication.placement.Cell;
import io.seatkeeper.replication.placement.CellDirectory;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Lets a restored or recovered cell take its predecessor's place. Only an operator starts this,
 * because the cell could also be a copy for a drill. Every step is safe to repeat.
 */
public final class CellAttachment {
  private final CellRegistry registry;
  private final ShardRouter router;
  private volatile @Nullable Steps steps;
  private volatile @Nullable HomeUpdate homes;

  /** Learns of the moves that followed the restore point. */
  public interface HomeUpdate {
    /** The placement groups that other cells expect in this one, which does not have them. */
    List<String> findMissingGroups() throws InterruptedException;

    void learnFrom(Cell other) throws InterruptedException;
  }

  /**
   * The part of attaching that concerns the stored data. Failures throw {@link
   * PeerRejectedException}.
   */
  public interface Steps {
    void requirePromoted();

    /**
     * In a restored primary cell: takes back what the restore has lost and another cell depends on.
     */
    void recoverFrom(Cell other) throws InterruptedException;
  }

  CellAttachment(CellRegistry registry, ShardRouter router, PeerService service) {
    this.registry = registry;
    this.router = router;
    service.registerBlocking(
        PeerMethod.ATTACH_CELL,
        request -> {
          PeerReader options = new PeerReader(request);
          boolean acceptLoss = options.hasMore() && options.bool();
          return ScopedValue.where(CellChannels.ATTACHING, true).call(() -> attach(acceptLoss));
        });
    service.registerBlocking(PeerMethod.INTRODUCE_CELL, request -> accept(new PeerReader(request)));
  }

  public void setSteps(Steps ofData) {
    steps = ofData;
  }

  public void setHomeUpdate(HomeUpdate update) {
    homes = update;
  }

  private byte[] attach(boolean acceptLoss) throws InterruptedException {
    Steps data = steps;
    HomeUpdate update = homes;
    CellDirectory directory = router.cells();
    if (data == null || update == null || directory.isEmpty()) {
      throw new PeerRejectedException("The node is starting, or its cluster has no cells.");
    }
    data.requirePromoted();
    Cell self = registry.describeOwnCell();
    List<Cell> introducedCells = new ArrayList<>();
    for (Cell other :
        directory.isPrimary() ? directory.without(self).active() : List.of(directory.primary())) {
      Cell current = introduce(self, other);
      registry.replace(current);
      introducedCells.add(current);
    }
    List<String> missingGroups = acceptLoss ? List.of() : update.findMissingGroups();
    if (!missingGroups.isEmpty()) {
      throw new PeerRejectedException(
          "The events of %s came into this cell after its restore point, and would be lost. Restore a later backup, or add --accept-loss."
              .formatted(String.join(", ", missingGroups)));
    }
    for (Cell current : introducedCells) {
      update.learnFrom(current);
      if (directory.isPrimary()) {
        data.recoverFrom(current);
      }
    }
    // Until now this cell has rejected the others' calls, so none has copied its older data.
    registry.replace(self);
    return new byte[0];
  }

  private Cell introduce(Cell ownCell, Cell other) throws InterruptedException {
    byte[] message =
        registry
            .channels()
            .introduce(other, new PeerWriter().text(other.name()).text(ownCell.toLine()).toBytes());
    if (message == null) {
      throw new PeerRejectedException(
          "The cell "
              + other.name()
              + " does not respond. Start it, or add its new addresses to 'cluster.seeds' and"
              + " restart.");
    }
    PeerReader response = new PeerReader(message);
    if (!response.bool()) {
      throw new PeerRejectedException(response.text());
    }
    return Cell.parse(response.text());
  }

  private byte[] accept(PeerReader request) throws InterruptedException {
    CellDirectory directory = router.cells();
    if (directory.isEmpty()
        || !directory.own().name().equals(request.text())
        || !router.catalogue().isLedHere()) {
      throw new PeerRejectedException("This node does not lead that cell.");
    }
    Cell restoredCell = Cell.parse(request.text());
    Cell original =
        directory
            .find(restoredCell.number())
            .filter(cell -> !Collections.disjoint(cell.incarnations(), restoredCell.incarnations()))
            .orElse(null);
    if (original == null) {
      return rejection(
          "The cell " + restoredCell.name() + " was removed, or belongs to another cluster.");
    }
    if (!original.cluster().equals(restoredCell.cluster()) && registry.channels().isLed(original)) {
      return rejection(
          "The original cell " + original.name() + " is still running. Stop it first.");
    }
    registry.replace(restoredCell);
    return new PeerWriter().bool(true).text(registry.describeOwnCell().toLine()).toBytes();
  }

  private static byte[] rejection(String reason) {
    return new PeerWriter().bool(false).text(reason).toBytes();
  }
}
