package io.seatkeeper.core.state;

import io.seatkeeper.core.upload.ChartUploadSnapshot;
import io.seatkeeper.core.upload.PlacementGroupUploadSnapshot;
import io.seatkeeper.core.workspace.WorkspaceView;
import java.util.List;

/**
 * A copy of a shard's whole state, unaffected by later changes. Snapshots are written from it and
 * restored through it.
 *
 * <p>Tables are copied as arrays; immutable data (venues, strings, outcomes) is shared. The parts
 * are exactly what the state hash covers; everything else is recomputed.
 *
 * @param firstEvent the first number the shard gives to events
 * @param lastEvent the last one
 * @param nextEvent the number the next event will get
 * @param stateHash what the restored state must hash to
 * @param workspaces by name
 * @param documents by workspace and name
 * @param charts by workspace, key and version
 * @param placements by group
 * @param events by number
 * @param orders by group and reference
 * @param groups by name
 * @param groupUploads by group
 * @param archives groups by name, then documents by workspace and subject
 */
public record ShardStateSnapshot(
    long index,
    long position,
    long logMillis,
    long wallMillis,
    int featureVersion,
    int requestCapacity,
    long requestWindowMillis,
    int firstEvent,
    int lastEvent,
    int nextEvent,
    int receiptSeries,
    long stateHash,
    List<WorkspaceView> workspaces,
    List<StoredDocument> documents,
    List<StoredChart> charts,
    List<ChartUploadSnapshot> uploads,
    List<ShardPlacementSnapshot> placements,
    List<EventStateSnapshot> events,
    List<OrderView> orders,
    List<PlacementGroupMoveRecord> groups,
    List<PlacementGroupUploadSnapshot> groupUploads,
    HoldTokenTableSnapshot tokens,
    IdempotencyCacheSnapshot requests,
    List<Archive> archives) {

  public static ShardStateSnapshot of(ShardState state) {
    return new ShardStateSnapshot(
        state.index(),
        state.position(),
        state.logMillis(),
        state.wallMillis(),
        state.featureVersion(),
        state.requestCapacity(),
        state.requestWindowMillis(),
        state.firstEvent(),
        state.lastEvent(),
        state.nextEvent(),
        state.receiptSeries(),
        state.stateHash(),
        state.catalogue().workspaces(),
        state.documents().snapshot(),
        state.catalogue().charts(),
        state.catalogue().uploadSnapshots(),
        state.placements().snapshot(),
        state.events().all().stream().map(EventStateSnapshot::of).toList(),
        state.orders().all(),
        state.groups().records(),
        state.groups().uploadSnapshots(),
        state.tokens().snapshot(),
        state.outcomeCache().snapshot(),
        state.archives().all());
  }

  /**
   * The state that was copied.
   *
   * @throws InvariantBrokenException when the copy is inconsistent
   */
  public ShardState restore() {
    ShardState state = new ShardState();
    state.restoreHead(this);
    workspaces.forEach(state.catalogue()::addWorkspace);
    documents.forEach(state.documents()::put);
    charts.forEach(state.catalogue()::addChart);
    uploads.forEach(state.catalogue()::restoreUpload);
    state.placements().restore(placements);
    events.forEach(state.events()::load);
    orders.forEach(state.orders()::load);
    groups.forEach(state.moves()::restore);
    groupUploads.forEach(state.groups()::restoreUpload);
    state.tokens().restore(tokens);
    state.outcomeCache().restore(requests);
    archives.forEach(new ArchiveTransfer(state)::addSummary);
    return state;
  }
}
