package io.seatkeeper.core.state;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.core.command.GroupState;
import io.seatkeeper.core.command.KeyRole;
import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.hash.OutcomeHash;
import io.seatkeeper.core.hash.StateHash;
import io.seatkeeper.core.workspace.WorkspaceKey;
import io.seatkeeper.core.workspace.WorkspaceView;
import java.util.List;

/**
 * The terms that a shard's clocks, catalogue, placement groups, tokens and cached outcomes add to
 * the {@link StateHash}. See also {@link EventHashTerms}, {@link OrderHashTerms} and {@link
 * WaitingRoomHashTerms}, whose tags share one number range with these.
 */
final class StateHashTerms {

  private static final long INDEX = 0x4D8F1C5B3A297E61L;
  private static final long POSITION = 0x17B3D9E58C6A2F40L;
  private static final long LOG_MILLIS = 0x6E2A90F7B1C4D835L;
  private static final long WALL_MILLIS = 0x39C7E4A1D5F0826BL;
  private static final long BOUNDS = 0x52;
  private static final long WORKSPACE = 0x53;
  private static final long CHART = 0x54;
  private static final long UPLOAD = 0x55;
  private static final long TOKEN = 0x61;
  private static final long REQUEST = 0x62;
  private static final long PLACEMENT = 0x63;
  private static final long GROUP = 0x64;
  private static final long GROUP_UPLOAD = 0x65;
  private static final long NUMBERING = 0x66;
  private static final long EVICTABLE_REQUEST = 0x6C;
  private static final long DOCUMENT = 0x70;

  private StateHashTerms() {}

  /** The term of the log's clocks: four independent ones, which a processor mixes at once. */
  static long clocks(long index, long position, long logMillis, long wallMillis) {
    return StateHash.mix(INDEX + index)
        + StateHash.mix(POSITION + position)
        + StateHash.mix(LOG_MILLIS + logMillis)
        + StateHash.mix(WALL_MILLIS + wallMillis);
  }

  static long shardSettings(
      int featureVersion, int requestCapacity, long requestWindowMillis, int nextEvent) {
    long term = StateHash.fold(BOUNDS, featureVersion);
    term = StateHash.fold(term, requestCapacity);
    term = StateHash.fold(term, requestWindowMillis);
    return StateHash.mix(StateHash.fold(term, nextEvent));
  }

  static long workspace(WorkspaceView workspace) {
    long term = StateHash.fold(WORKSPACE, StateHash.of(workspace.workspace()));
    term = StateHash.fold(term, workspace.mode() == Mode.LIVE ? 1 : 0);
    term = StateHash.fold(term, StateHash.of(workspace.secretKeyHash()));
    term = StateHash.fold(term, StateHash.of(workspace.publicKeyHash()));
    for (byte value : workspace.tokenSecret().toArray()) {
      term = StateHash.fold(term, value);
    }
    return StateHash.mix(workspace.hasInitialKeys() ? term : foldKeys(term, workspace.keys()));
  }

  private static long foldKeys(long hash, List<WorkspaceKey> keys) {
    long term = StateHash.fold(hash, keys.size());
    for (WorkspaceKey key : keys) {
      term = StateHash.fold(term, StateHash.of(key.name()));
      term = StateHash.fold(term, key.secret() ? 1 : 0);
      term = StateHash.fold(term, StateHash.of(key.hash()));
      term = StateHash.fold(term, key.addedWallMillis());
      if (key.role() != KeyRole.OWNER) {
        term = StateHash.fold(term, StateHash.of(key.role().name()));
      }
    }
    return term;
  }

  static long document(StoredDocument document) {
    long term = StateHash.fold(DOCUMENT, StateHash.of(document.workspace()));
    term = StateHash.fold(term, StateHash.of(document.name()));
    term = StateHash.fold(term, document.revision());
    term = StateHash.fold(term, document.storedWallMillis());
    return StateHash.mix(ChunkedUpload.hashChunk(term, document.bytes()));
  }

  static long chart(String workspace, String chart, int version, long content) {
    long term = StateHash.fold(CHART, StateHash.of(workspace));
    term = StateHash.fold(term, StateHash.of(chart));
    return StateHash.mix(StateHash.fold(StateHash.fold(term, version), content));
  }

  /** The term of an incomplete chart upload; the version is 0 unless it is a copy. */
  static long upload(String workspace, String chart, int version, ChunkedUpload upload) {
    long term = StateHash.fold(UPLOAD, StateHash.of(workspace));
    term = foldChunks(StateHash.fold(term, StateHash.of(chart)), upload);
    return StateHash.mix(version == 0 ? term : StateHash.fold(term, version));
  }

  static long groupUpload(String group, long epoch, ChunkedUpload upload) {
    long term = StateHash.fold(GROUP_UPLOAD, StateHash.of(group));
    return StateHash.mix(foldChunks(StateHash.fold(term, epoch), upload));
  }

  private static long foldChunks(long hash, ChunkedUpload upload) {
    long term = StateHash.fold(hash, upload.number);
    term = StateHash.fold(term, upload.chunks);
    term = StateHash.fold(term, upload.pieces().size());
    term = StateHash.fold(term, upload.touchedLogMillis());
    return StateHash.fold(term, upload.contentHash());
  }

  static long placement(ShardPlacementSnapshot placement) {
    long term = StateHash.fold(PLACEMENT, StateHash.of(placement.group()));
    term = StateHash.fold(term, StateHash.of(placement.shard()));
    term = StateHash.fold(term, placement.epoch());
    term = StateHash.fold(term, StateHash.of(placement.movingTo()));
    return StateHash.mix(StateHash.fold(term, placement.lastEpoch()));
  }

  /** The term of a group's move record, including its parked holds. */
  static long group(PlacementGroupMoveRecord group) {
    long term = StateHash.fold(GROUP, StateHash.of(group.group()));
    term = StateHash.fold(term, stateNumber(group.state()));
    term = StateHash.fold(term, group.epoch());
    term = StateHash.fold(term, group.moveEpoch());
    term = StateHash.fold(term, StateHash.of(group.toShard()));
    term = StateHash.fold(term, group.frozenLogMillis());
    for (ParkedToken token : group.parked()) {
      term = StateHash.fold(term, token.token());
      term = StateHash.fold(term, StateHash.of(token.workspace()));
      term = StateHash.fold(term, StateHash.of(token.buyer()));
      term = foldLifecycle(StateHash.fold(term, token.remainingMillis()), token.lifecycle());
      term = StateHash.fold(term, token.holdings().length);
      for (int number : token.holdings()) {
        term = StateHash.fold(term, number);
      }
    }
    for (int event : group.movedEvents()) {
      term = StateHash.fold(term, event);
    }
    return StateHash.mix(term);
  }

  private static int stateNumber(GroupState state) {
    return switch (state) {
      case ACTIVE -> 0;
      case FROZEN -> 1;
      case MOVED -> 2;
    };
  }

  /** The term of the range of a shard's event numbers; 0 when it was never set. */
  static long eventRange(int firstEvent, int lastEvent) {
    boolean given = firstEvent != ShardState.FIRST_EVENT || lastEvent != ShardState.LAST_EVENT;
    return given
        ? StateHash.mix(StateHash.fold(StateHash.fold(NUMBERING, firstEvent), lastEvent))
        : 0;
  }

  /** The term of a receipt series; 0 for the first, so that stored hashes stay valid. */
  static long receiptSeries(int series) {
    return series == 0 ? 0 : StateHash.mix(StateHash.fold(~NUMBERING, series));
  }

  /** The ordered hash of a token, into which {@link #foldHolding} folds what it holds, in order. */
  static long token(
      long token,
      long deadline,
      boolean ended,
      long workspaceHash,
      long buyerHash,
      TokenLifecycle use) {
    long hash = StateHash.fold(TOKEN, token);
    hash = StateHash.fold(hash, deadline);
    hash = StateHash.fold(hash, ended ? 1 : 0);
    return foldLifecycle(StateHash.fold(StateHash.fold(hash, workspaceHash), buyerHash), use);
  }

  private static long foldLifecycle(long hash, TokenLifecycle use) {
    if (use.equals(TokenLifecycle.NONE)) {
      return hash;
    }
    long term = StateHash.fold(hash, use.extensions());
    return StateHash.fold(StateHash.fold(term, use.extendedMillis()), use.orders());
  }

  static long foldHolding(long hash, int event, int object, int people) {
    return StateHash.fold(StateHash.fold(hash, ((long) event << 32) | object), people);
  }

  static long cachedOutcome(CachedOutcome request) {
    RequestKey key = request.key();
    long term = StateHash.fold(REQUEST, key.identityHigh());
    term = StateHash.fold(term, key.identityLow());
    term = StateHash.fold(term, key.digestHigh());
    term = StateHash.fold(term, key.digestLow());
    term = StateHash.fold(term, request.logMillis());
    term = StateHash.fold(term, OutcomeHash.of(request.outcome()));
    if (!request.group().isEmpty()) {
      term = StateHash.fold(term, StateHash.of(request.group()));
    }
    return StateHash.mix(request.evictable() ? StateHash.fold(term, EVICTABLE_REQUEST) : term);
  }
}
