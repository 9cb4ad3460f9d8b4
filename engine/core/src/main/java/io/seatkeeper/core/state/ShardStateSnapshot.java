package io.seatkeeper.core.state;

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
 * @param papers by workspace and name
 * @param charts by workspace, key and version
 * @param placements by group
 * @param events by number
 * @param orders by group and reference
 * @param groups by name
 * @param groupUploads by group
 */
public record ShardStateSnapshot(
    long index,
    long position,
    long logMillis,
    long wallMillis,
    int behaviourVersion,
    int requestCapacity,
    long requestWindowMillis,
    int firstEvent,
    int lastEvent,
    int nextEvent,
    int receiptSeries,
    long stateHash,
    List<WorkspaceView> workspaces,
    List<StoredDocument> papers,
    List<StoredChart> charts,
    List<ChartUploadSnapshot> uploads,
    List<ShardPlacementSnapshot> placements,
    List<EventStateSnapshot> events,
    List<OrderView> orders,
    List<PlacementGroupMoveRecord> groups,
    List<PlacementGroupUploadSnapshot> groupUploads,
    HoldTokenTableSnapshot tokens,
    IdempotencyCacheSnapshot requests) {}
